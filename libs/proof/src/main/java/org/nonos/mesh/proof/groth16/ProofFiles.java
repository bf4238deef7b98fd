package org.nonos.mesh.proof.groth16;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.protocol.text.SavedBytes;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Keys, proofs and public inputs in whatever form people have them: {@linkplain SnarkjsFiles snarkjs' JSON}, what
 * {@linkplain ArkworksFiles arkworks} serializes, or those bytes printed as hexadecimal digits or base64. Each file is
 * told by itself. Refusals are sentences without their end.
 */
public final class ProofFiles {

    /** Of the longest file that is read. */
    public static final int MAX_BYTES = JsonReader.MAX_BYTES;

    /** What a file holds. */
    public enum Kind {
        KEY("a verifying key"),
        PROOF("a proof"),
        INPUTS("public inputs");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        /** In the middle of a sentence. */
        public String title() {
            return title;
        }
    }

    private static final Map<String, String> BINARY_OF_SNARKJS = Map.of(
            "zkey", "it is a proving key; snarkjs zkey export verificationkey makes the file that is wanted here",
            "wtns", "it is a witness, which is secret; snarkjs groth16 prove makes a proof of it",
            "r1cs", "it is a compiled circuit",
            "ptau", "it is the first phase of a ceremony");

    private static final Pattern OPENING = Pattern.compile("[\\[{]");

    private ProofFiles() {}

    public static Decoded<GeneralKey> readKey(byte[] file) {
        return read(file, SnarkjsFiles::readKey, notEmpty(ArkworksFiles::readKey));
    }

    public static Decoded<Groth16Proof> readProof(byte[] file) {
        return read(file, SnarkjsFiles::readProof, notEmpty(ArkworksFiles::readProof));
    }

    /** An empty file is that of no inputs, as arkworks' bytes without their count. */
    public static Decoded<List<Scalar>> readInputs(byte[] file) {
        return read(file, SnarkjsFiles::readInputs, ArkworksFiles::readInputs);
    }

    /** What the file reads as; empty if as nothing. */
    public static Optional<Kind> kind(byte[] file) {
        // Bytes of points may pass for numbers, but numbers never for points.
        if (readKey(file).isOk()) {
            return Optional.of(Kind.KEY);
        }
        if (readProof(file).isOk()) {
            return Optional.of(Kind.PROOF);
        }
        return readInputs(file).asOptional().filter(inputs -> !inputs.isEmpty()).map(inputs -> Kind.INPUTS);
    }

    /** Parses a file whose length the caller has limited. The result is empty if the file does not look like JSON. */
    public static Optional<Decoded<JsonTree>> json(byte[] file) {
        return switch (JsonReader.decode(file)) {
            case Decoded.Ok<String>(String text) ->
                isJson(text) ? Optional.of(JsonReader.parse(bare(text))) : Optional.empty();
            case Decoded.Refused<String>(String code, String detail) ->
                isJsonInACodePage(file) ? Optional.of(Decoded.refused(code, detail)) : Optional.empty();
        };
    }

    /** Tells whether a file that is no text should be refused for its encoding, and not as broken binary data. */
    private static boolean isJsonInACodePage(byte[] file) {
        String ascii = new String(file, StandardCharsets.US_ASCII);
        return isJson(ascii) && JsonReader.parse(bare(ascii)).isOk();
    }

    private static <T> Function<byte[], Decoded<T>> notEmpty(Function<byte[], Decoded<T>> form) {
        return bytes -> bytes.length == 0 ? Decoded.refused("empty", "it is empty") : form.apply(bytes);
    }

    private static <T> Decoded<T> read(
            byte[] file, Function<byte[], Decoded<T>> json, Function<byte[], Decoded<T>> serialized) {
        String start = new String(file, 0, Math.min(file.length, 4), StandardCharsets.ISO_8859_1);
        String other = BINARY_OF_SNARKJS.get(start);
        if (other != null) {
            return Decoded.refused("wrong-file", other);
        }
        if (file.length > MAX_BYTES) {
            return Decoded.refused("too-long", "it has more than " + MAX_BYTES + " bytes");
        }
        return switch (JsonReader.decode(file)) {
            case Decoded.Ok<String>(String text) ->
                isJson(text)
                        ? json.apply(bare(text).getBytes(StandardCharsets.UTF_8))
                        : SavedBytes.parse(text).then(serialized);
            case Decoded.Refused<String>(String code, String detail) -> {
                Decoded<T> binary = serialized.apply(file);
                yield binary.isOk() || !isJsonInACodePage(file) ? binary : Decoded.refused(code, detail);
            }
        };
    }

    /** It has a brace or bracket, and none of the control characters that a serialized file is full of. */
    private static boolean isJson(String text) {
        return OPENING.matcher(text).find() && text.chars().noneMatch(c -> c < ' ' && !Character.isWhitespace(c));
    }

    /** With blanks for what stands around the JSON, such as a remark or a mail's text: lines keep their numbers. */
    private static String bare(String text) {
        Matcher opening = OPENING.matcher(text);
        int from = opening.find() ? opening.start() : 0;
        int to = Math.max(text.lastIndexOf('}'), text.lastIndexOf(']')) + 1;
        return to <= from ? text : text.substring(0, from).replaceAll("[^\n]", " ") + text.substring(from, to);
    }
}
