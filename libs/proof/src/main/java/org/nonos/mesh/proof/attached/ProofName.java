package org.nonos.mesh.proof.attached;

import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Names what a reader trusts: a key or a program, and the place of the content's hash in its statement. The place is part
 * of the name, because otherwise a publisher could pass off a program's input as its output.
 */
public sealed interface ProofName {

    /** This name is written {@code groth16:KEY@1,2}. */
    record OfCircuit(Bytes32 key, HashInputs hashInputs) implements ProofName {
        @Override
        public boolean fixes(int place) {
            return place == hashInputs.first() || place == hashInputs.second();
        }

        @Override
        public String toString() {
            return "groth16:" + key.hex() + "@" + hashInputs;
        }
    }

    /**
     * This name is written {@code risc0:ID} or {@code sp1:ID@32}.
     *
     * @param hashOffset where the journal holds the content's SHA-256; it is empty if the journal is the content
     */
    record OfProgram(Zkvm zkvm, Bytes32 program, OptionalInt hashOffset) implements ProofName {
        @Override
        public boolean fixes(int place) {
            return hashOffset.stream().allMatch(offset -> place >= offset && place < offset + Bytes32.LENGTH);
        }

        @Override
        public String toString() {
            return zkvm.scheme() + ":" + program.hex() + (hashOffset.isPresent() ? "@" + hashOffset.getAsInt() : "");
        }
    }

    /**
     * This name also demands values in the statement, as in {@code groth16:KEY@1,2+0=1}. It never equals a proof's own name, so code
     * that only compares names refuses every proof.
     */
    record Fixed(ProofName open, List<FixedValue> values) implements ProofName {
        public Fixed {
            values = values.stream()
                    .sorted(Comparator.comparingInt(FixedValue::position))
                    .toList();
        }

        @Override
        public boolean fixes(int place) {
            return open.fixes(place) || values.stream().anyMatch(value -> value.covers(place));
        }

        @Override
        public boolean accepts(AttachedProof proof) {
            return open.accepts(proof) && otherValue(proof).isEmpty();
        }

        private Optional<String> otherValue(AttachedProof proof) {
            return values.stream()
                    .flatMap(value -> value.mismatch(proof).stream())
                    .findFirst();
        }

        @Override
        public String toString() {
            return open + values.stream().map(value -> "+" + value).collect(Collectors.joining());
        }
    }

    /** Tells whether the content or the name determines this public input, or this byte of the journal. The prover chooses the others. */
    default boolean fixes(int place) {
        return false;
    }

    /** Tells whether the proof has this name and its values. The caller must have verified the proof and its zkVM's release. */
    default boolean accepts(AttachedProof proof) {
        return equals(proof.name());
    }

    /** Returns empty if one of the names accepts the proof. Otherwise it continues a sentence that begins with "the proof". */
    static Optional<String> mismatch(List<? extends ProofName> anyOf, AttachedProof proof) {
        if (anyOf.stream().anyMatch(name -> name.accepts(proof))) {
            return Optional.empty();
        }
        for (ProofName name : anyOf) {
            if (name instanceof Fixed fixed && fixed.open().accepts(proof)) {
                return fixed.otherValue(proof);
            }
        }
        return Optional.of("uses " + proof.name());
    }

    /** Reads a name in either case, with or without {@code 0x}, quotes and space. */
    static Decoded<ProofName> parse(String typed) {
        String[] parts =
                TypedText.word(withPlusSigns(typed)).toLowerCase(Locale.ROOT).split("\\+", 2);
        return parseOpen(parts[0])
                .then(open -> parts.length == 1 ? Decoded.ok(open) : FixedValueSyntax.parse(open, parts[1]));
    }

    /** A plus sign in a URL's query arrives as a space. Dropping that space would join two numbers. */
    private static String withPlusSigns(String typed) {
        int at = typed.indexOf('@');
        return at < 0 ? typed : typed.substring(0, at) + typed.substring(at).replaceAll("(?<=[\\w=]) ++(?=\\w)", "+");
    }

    private static Decoded<ProofName> parseOpen(String word) {
        String[] schemeAndRest = word.split(":", 2);
        Optional<Zkvm> zkvm = Zkvm.named(schemeAndRest[0]);
        if (schemeAndRest.length < 2 || (zkvm.isEmpty() && !schemeAndRest[0].equals("groth16"))) {
            return refuse(
                    "a proof's name must look like groth16:KEY@1,2, risc0:IMAGE_ID or sp1:VKEY; mesh proof id prints it");
        }
        String[] idAndPlace = schemeAndRest[1].replaceFirst("^0x", "").split("@", 2);
        String digits = zkvm.equals(Optional.of(Zkvm.RISC0)) ? imageId(idAndPlace[0]) : idAndPlace[0];
        if (!digits.matches("[0-9a-f]{64}")) {
            return refuse("a proof's name must have 64 hexadecimal digits after its colon; "
                    + zkvm.map(ProofName::originOfId).orElse("mesh proof id prints it"));
        }
        Bytes32 id = Bytes32.of(HexFormat.of().parseHex(digits));
        if (idAndPlace.length < 2) {
            return zkvm.isPresent()
                    ? Decoded.ok(new OfProgram(zkvm.get(), id, OptionalInt.empty()))
                    : refuse(
                            "a key's name must end with the positions of the inputs that hold the content's hash, such as @1,2");
        }
        return zkvm.isPresent()
                ? atOffset(zkvm.get(), id, idAndPlace[1])
                : HashInputs.parse(idAndPlace[1]).then(inputs -> Decoded.ok(new OfCircuit(id, inputs)));
    }

    private static String originOfId(Zkvm zkvm) {
        return zkvm == Zkvm.RISC0
                ? "give the image id in that form, or as the eight numbers of the guest's constant NAME_ID"
                : "give the result of vk.bytes32()";
    }

    /** RISC Zero's build writes an image id as eight little-endian words. Any other text is returned as it is. */
    private static String imageId(String typed) {
        if (!typed.matches("\\[?[0-9]{1,10}(,[0-9]{1,10}){7},?]?")) {
            return typed;
        }
        List<Long> words = Stream.of(typed.replaceAll("[\\[\\]]", "").split(","))
                .map(Long::valueOf)
                .toList();
        return words.stream().anyMatch(word -> word >>> Integer.SIZE != 0)
                ? typed
                : words.stream()
                        .map(word -> HexFormat.of().toHexDigits(Integer.reverseBytes(word.intValue())))
                        .collect(Collectors.joining());
    }

    private static Decoded<ProofName> atOffset(Zkvm zkvm, Bytes32 id, String offset) {
        int last = AttachedProof.MAX_JOURNAL_BYTES - Bytes32.LENGTH;
        return offset.matches("[0-9]{1,4}") && Integer.parseInt(offset) <= last
                ? Decoded.ok(new OfProgram(zkvm, id, OptionalInt.of(Integer.parseInt(offset))))
                : refuse("the number after @ must be the offset of the content's hash in the journal, from 0 to "
                        + last);
    }

    private static Decoded<ProofName> refuse(String why) {
        return Decoded.refused("bad-proof-name", why);
    }
}
