package org.nonos.mesh.proof.formats;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.proof.groth16.JsonTree;
import org.nonos.mesh.proof.groth16.ProofFiles;
import org.nonos.mesh.protocol.text.SavedBytes;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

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

    /** Parses the file if it is JSON. */
    Optional<JsonTree> json() {
        if (isTooLong()) {
            return Optional.empty();
        }
        Optional<Decoded<JsonTree>> parsed = ProofFiles.json(bytes);
        return parsed.flatMap(Decoded::asOptional)
                .or(this::paddedJson)
                .or(this::argumentList)
                .or(() -> parsed.map(Refusal::unwrap));
    }

    /** Some releases of rapidsnark fill their buffer with zero bytes. A single little-endian number can look like that too. */
    private Optional<JsonTree> paddedJson() {
        int end = bytes.length;
        while (end > 0 && (bytes[end - 1] == 0 || Character.isWhitespace(bytes[end - 1]))) {
            end--;
        }
        return bytes.length == Bytes32.LENGTH
                ? Optional.empty()
                : ProofFiles.json(Arrays.copyOf(bytes, end)).flatMap(Decoded::asOptional);
    }

    /** The arguments for a contract are several JSON lists with commas between them. */
    private Optional<JsonTree> argumentList() {
        String text = SavedText.decode(bytes).asOptional().orElse("");
        int from = text.indexOf('[');
        int to = text.lastIndexOf(']');
        if (from < 0 || to < from) {
            return Optional.empty();
        }
        return ProofFiles.json(("[" + text.substring(from, to + 1) + "]").getBytes(StandardCharsets.UTF_8))
                .flatMap(Decoded::asOptional)
                .filter(tree -> tree.items().size() > 1 && Calldata.of(tree).isPresent());
    }

    /** Returns the bytes, which are decoded first if the file is hexadecimal text or base64. */
    byte[] binary() {
        return isTooLong() ? bytes : SavedBytes.decode(bytes).asOptional().orElse(bytes);
    }
}
