package org.nonos.mesh.proof.formats;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.proof.groth16.JsonTree;
import org.nonos.mesh.proof.groth16.ProofFiles;
import org.nonos.mesh.protocol.text.SavedBytes;
import org.nonos.mesh.protocol.text.SavedText;

/** A file that a user gave, with the name by which messages refer to it. */
public final class UserFile {

    /** A caller needs to read only one byte more than this, because a longer file is refused. */
    public static final int MAX_BYTES = 1024 * 1024;

    private final String name;
    private final byte[] bytes;

    public UserFile(String name, byte[] bytes) {
        this.name = name;
        this.bytes = Arrays.copyOf(bytes, Math.min(bytes.length, MAX_BYTES + 1));
    }

    public String name() {
        return name;
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    /** Runs a reader, and puts this file's name into its refusal. */
    <T> T read(Function<UserFile, T> reader) {
        try {
            return reader.apply(this);
        } catch (Refusal refusal) {
            throw new Refusal(refusal.code, name + " is refused: " + refusal.detail + " (" + refusal.code + ")");
        }
    }

    boolean isTooLong() {
        return bytes.length > MAX_BYTES;
    }

    /** Parses the file if it is JSON. A short binary file can look like broken JSON, so only a text is refused as such. */
    Optional<JsonTree> json() {
        return isTooLong()
                ? Optional.empty()
                : ProofFiles.json(bytes)
                        .filter(tree -> tree.isOk() || SavedText.decode(bytes).isOk())
                        .map(Refusal::unwrap);
    }

    /** Returns the bytes, which are decoded first if the file is hexadecimal text or base64. */
    byte[] binary() {
        return isTooLong() ? bytes : SavedBytes.decode(bytes).asOptional().orElse(bytes);
    }
}
