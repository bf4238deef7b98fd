package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The positions of the two public inputs that hold the content's SHA-256, counted from 0.
 *
 * @param first the input that holds the first 16 bytes as a big-endian number
 * @param second the input that holds the last 16 bytes
 */
public record HashInputs(int first, int second) {

    private static final int HALF_BYTES = 16;
    private static final Pattern TYPED = Pattern.compile("([0-9]{1,3}),([0-9]{1,3})");

    public static Decoded<HashInputs> parse(String typed) {
        Matcher numbers = TYPED.matcher(TypedText.word(typed));
        return numbers.matches()
                ? new HashInputs(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)))
                        .within(AttachedProof.MAX_INPUTS)
                : Decoded.refused(
                        "bad-hash-inputs", "the hash inputs must be two positions, counted from 0, such as 1,2");
    }

    /** Finds the inputs that hold this hash. */
    public static Optional<HashInputs> find(List<BigInteger> inputs, Bytes32 hash) {
        List<BigInteger> halves = halves(hash);
        return new HashInputs(inputs.indexOf(halves.get(0)), inputs.lastIndexOf(halves.get(1)))
                .within(inputs.size())
                .asOptional();
    }

    /** Returns the hash that a proof has at these positions. */
    public Decoded<Bytes32> hashIn(CircuitProof proof) {
        return proof.checkInputs().then(_ -> fitting(proof.key())).then(_ -> {
            BigInteger high = proof.inputs().get(first);
            BigInteger low = proof.inputs().get(second);
            int bits = HALF_BYTES * Byte.SIZE;
            return high.max(low).bitLength() <= bits
                    ? Decoded.ok(Bytes32.of(Bn254.bytes(high.shiftLeft(bits).add(low))))
                    : Decoded.refused(
                            "bad-hash-inputs",
                            "the public inputs " + this
                                    + " are too large to be the halves of a SHA-256; positions count from 0");
        });
    }

    static List<BigInteger> halves(Bytes32 hash) {
        return List.of(
                new BigInteger(1, hash.toArray(), 0, HALF_BYTES),
                new BigInteger(1, hash.toArray(), HALF_BYTES, HALF_BYTES));
    }

    /** Refuses these positions unless a proof under the key can be attached with them. */
    public Decoded<HashInputs> fitting(CircuitKey key) {
        if (key.inputCount() > AttachedProof.MAX_INPUTS) {
            return Decoded.refused(
                    "too-many-inputs",
                    "the key takes " + key.inputCount() + " public inputs, and a capsule's proof can have at most "
                            + AttachedProof.MAX_INPUTS
                            + ". Hash the others inside the circuit, and make only that hash public");
        }
        return key.inputCount() < 2
                ? Decoded.refused(
                        "bad-hash-inputs",
                        "the key has fewer than two public inputs. Give the circuit one for each half of the content's SHA-256")
                : within(key.inputCount());
    }

    private Decoded<HashInputs> within(int count) {
        return first != second && Math.min(first, second) >= 0 && Math.max(first, second) < count
                ? Decoded.ok(this)
                : Decoded.refused(
                        "bad-hash-inputs", "the hash inputs must be two different positions from 0 to " + (count - 1));
    }

    @Override
    public String toString() {
        return first + "," + second;
    }
}
