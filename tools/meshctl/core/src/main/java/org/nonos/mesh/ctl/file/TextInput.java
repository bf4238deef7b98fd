package org.nonos.mesh.ctl.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.protocol.discovery.InvitationText;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.text.TypedText;

/** Small files and standard input, in the encodings that editors and shells save. */
public final class TextInput {

    private static final Path STANDARD_INPUT = Path.of("-");

    private TextInput() {}
    /** A pasted text that the shell has split into words; a single "-" reads it from standard input. */
    public static String pasted(List<String> words) {
        return words.equals(List.of("-"))
                ? TypedText.strip(read(STANDARD_INPUT, 2 * InvitationText.MAX_CHARS))
                : String.join(" ", words);
    }

    public static String read(Path file, int maxBytes) {
        return SavedText.read(bytes(file, maxBytes), why -> new CtlFailure(ExitCode.USAGE, name(file) + " " + why));
    }

    static byte[] bytes(Path file, int maxBytes) {
        try (InputStream in = file.equals(STANDARD_INPUT) ? System.in : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new CtlFailure(
                        ExitCode.USAGE, name(file) + " has more than " + maxBytes + " bytes; is it the right file?");
            }
            return bytes;
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }

    static String name(Path file) {
        return file.equals(STANDARD_INPUT) ? "standard input" : file.toString();
    }
}
