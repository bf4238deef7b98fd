package org.nonos.mesh.ctl.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.RootKey;

/** A zone's root key outside the node. Keys are passed in Base64, as the REST API has them. */
public final class RootKeyFile {

    private static final int MAX_BYTES = 16_384;

    private RootKeyFile() {}
    /** Returns once the key is on disk. A file that holds this very key is accepted, so an export can be repeated. */
    public static void write(Path file, String key) {
        byte[] bytes = Base64.getDecoder().decode(key);
        boolean written = Files.isRegularFile(file)
                && file.toFile().length() == bytes.length
                && Arrays.equals(TextInput.bytes(file, MAX_BYTES), bytes);
        try {
            if (written) {
                DurableFiles.sync(file);
                DurableFiles.syncParent(file);
            } else {
                DurableFiles.create(file, bytes);
            }
        } catch (IOException e) {
            throw FileTrouble.writing(file, e);
        }
    }

    /** Also reads Base64 and hexadecimal text, as kept on paper or in a password manager. */
    public static String read(Path file) {
        byte[] saved = TextInput.bytes(file, MAX_BYTES);
        byte[] key = SavedText.decode(saved)
                .asOptional()
                .flatMap(RootKeyFile::decode)
                .orElse(saved);
        if (RootKey.decode(key) instanceof Decoded.Refused<RootKey> refused) {
            throw new CtlFailure(ExitCode.USAGE, TextInput.name(file) + ": " + refused.detail());
        }
        return Base64.getEncoder().encodeToString(key);
    }

    private static Optional<byte[]> decode(String text) {
        String digits = TypedText.word(text.replaceAll("#.*", "")).replaceAll("^0[xX]|:", "");
        try {
            return Optional.of(
                    digits.matches("\\p{XDigit}+")
                            ? HexFormat.of().parseHex(digits)
                            : Base64.getDecoder()
                                    .decode(digits.replace('-', '+').replace('_', '/')));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
