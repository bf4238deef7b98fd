package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.wire.Decoded;

/** Reads the values that follow a proof's name, as in {@code +0=1+3=77}. It refuses whatever could be read in two ways. */
final class FixedValueSyntax {

    private static final int MAX_VALUES = 16;
    private static final Pattern INPUT = Pattern.compile("([0-9]{1,3})=(?:([0-9]{1,78})|0x([0-9a-f]{1,64}))");
    private static final Pattern BYTES = Pattern.compile("([0-9]{1,3})=(?:0x)?([0-9a-f]+)");

    private FixedValueSyntax() {}

    /** Takes the lowercase text after the first plus sign. */
    static Decoded<ProofName> parse(ProofName open, String text) {
        if (open instanceof ProofName.OfProgram program && program.hashOffset().isEmpty()) {
            return refuse(
                    "bytes of a journal can be fixed only in a name with an offset, such as @32, because otherwise the journal is the content itself");
        }
        String[] words = text.split("\\+", MAX_VALUES + 1);
        if (words.length > MAX_VALUES) {
            return refuse("a name can fix at most " + MAX_VALUES + " values");
        }
        List<FixedValue> values = new ArrayList<>();
        for (String word : words) {
            Decoded<FixedValue> read = open instanceof ProofName.OfCircuit ? input(word) : bytes(word);
            switch (read.then(value -> atOpenPlace(value, open, values))) {
                case Decoded.Ok<FixedValue>(FixedValue value) -> values.add(value);
                case Decoded.Refused<FixedValue> refused -> {
                    return refuse(refused.detail());
                }
            }
        }
        return Decoded.ok(new ProofName.Fixed(open, values));
    }

    private static Decoded<FixedValue> input(String word) {
        Matcher parts = INPUT.matcher(word);
        if (!parts.matches()) {
            return refuse("each fixed input must be written +POSITION=NUMBER, as in +0=1+3=0xff");
        }
        int position = Integer.parseInt(parts.group(1));
        if (position >= AttachedProof.MAX_INPUTS) {
            return refuse("the position of a fixed input must be from 0 to " + (AttachedProof.MAX_INPUTS - 1));
        }
        BigInteger value = parts.group(2) == null ? new BigInteger(parts.group(3), 16) : new BigInteger(parts.group(2));
        return value.compareTo(Curve.BLS12_381.order()) < 0
                ? Decoded.ok(new FixedValue.Input(position, value))
                : refuse("the value for input " + position
                        + " is larger than any public input can be; copy it from the prover's public inputs");
    }

    private static Decoded<FixedValue> bytes(String word) {
        Matcher parts = BYTES.matcher(word);
        if (!parts.matches() || parts.group(2).length() % 2 != 0) {
            return refuse(
                    "fixed bytes of a journal must be written +OFFSET=HEX, with two digits for each byte, as in +0=01000000");
        }
        FixedValue value = new FixedValue.JournalBytes(Integer.parseInt(parts.group(1)), parts.group(2));
        return value.position() + value.length() <= AttachedProof.MAX_JOURNAL_BYTES
                ? Decoded.ok(value)
                : refuse("fixed bytes must lie within the " + AttachedProof.MAX_JOURNAL_BYTES
                        + " bytes that a journal can have");
    }

    private static Decoded<FixedValue> atOpenPlace(FixedValue value, ProofName open, List<FixedValue> earlier) {
        if (places(value).anyMatch(open::fixes)) {
            return refuse("the value at position " + value.position()
                    + " overlaps the content's hash; positions count from 0");
        }
        return earlier.stream().anyMatch(other -> places(value).anyMatch(other::covers))
                ? refuse("the value at position " + value.position()
                        + " overlaps another; to accept either value, require two names")
                : Decoded.ok(value);
    }

    private static IntStream places(FixedValue value) {
        return IntStream.range(value.position(), value.position() + value.length());
    }

    private static <T> Decoded<T> refuse(String why) {
        return Decoded.refused("bad-proof-name", why);
    }
}
