package org.nonos.mesh.gateway.service.key;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.identity.Passphrase;
import org.nonos.mesh.kit.health.OperatorError;

/** Reads the file that mesh.gateway.passphrase-file names, or the one that the node made for itself. */
public final class PassphraseFile {

    /** Room for 1,024 characters in any encoding, and its mark. */
    private static final int MAX_BYTES = 4 * 1024 + 4;

    private PassphraseFile() {}

    /** Throws what {@link #read} would. A pipe is not read, because the start could not read it again. */
    public static void check(Path file) {
        if (Files.isRegularFile(file) || Files.isDirectory(file) || Files.notExists(file)) {
            read(file).close();
        }
    }

    /** @throws OperatorError when there is no such file, or nothing in it */
    static Passphrase read(Path file) {
        Passphrase passphrase = Passphrase.of(bytes(file));
        if (passphrase.text().asOptional().filter(text -> text.length == 0).isPresent()) {
            throw new OperatorError(
                    "passphrase-empty", "the passphrase file " + file + " is empty; write a passphrase into it");
        }
        return passphrase;
    }

    private static byte[] bytes(Path file) {
        if (Files.isReadable(file) && !Files.isDirectory(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                byte[] bytes = in.readNBytes(MAX_BYTES + 1);
                if (bytes.length <= MAX_BYTES) {
                    return bytes;
                }
            } catch (IOException e) {
                throw unreadable(file, e);
            }
        }
        throw unreadable(file, null);
    }

    private static OperatorError unreadable(Path file, @Nullable IOException cause) {
        String sentence = "mesh.gateway.passphrase-file names " + file + ", which is not a readable file of at most "
                + MAX_BYTES + " bytes";
        return cause == null
                ? new OperatorError("passphrase-unreadable", sentence)
                : new OperatorError("passphrase-unreadable", sentence, cause);
    }
}
