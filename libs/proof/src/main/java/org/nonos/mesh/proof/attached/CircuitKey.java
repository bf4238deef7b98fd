package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.proof.groth16.GeneralKey;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * A Groth16 verifying key in its canonical encoding: the curve, the number of public inputs, α, β, γ, δ, and the points K.
 * Only the lengths are checked here, so that decoding is cheap. {@link AttachedProofVerifier} checks the points.
 */
public final class CircuitKey {

    public static final int MAX_INPUTS = GeneralKey.MAX_PUBLIC_INPUTS;

    private static final int HEADER_BYTES = 2;

    /** Together, α, β, γ and δ are as long as this many points of G1. */
    private static final int FIXED_UNITS = 7;

    private final Curve curve;
    private final byte[] encoding;
    private final Bytes32 id;

    /** Takes the encoded points α, β, γ, δ and K, one after the other. */
    public CircuitKey(Curve curve, byte[] points) {
        int inputs = points.length / curve.g1Bytes() - FIXED_UNITS - 1;
        if (points.length % curve.g1Bytes() != 0 || inputs < 0 || inputs > MAX_INPUTS) {
            throw new IllegalArgumentException("no key has " + points.length + " bytes of points");
        }
        this.curve = curve;
        this.encoding =
                new ByteWriter().u8(curve.code()).u8(inputs).bytes(points).toArray();
        this.id = Hashes.domain("groth16-key", encoding);
    }

    public static CircuitKey of(GeneralKey key) {
        ByteWriter points = new ByteWriter().bytes(key.alpha().encode());
        Stream.of(key.beta(), key.gamma(), key.delta()).forEach(point -> points.bytes(point.encode()));
        key.inputs().forEach(point -> points.bytes(point.encode()));
        return new CircuitKey(Curve.BLS12_381, points.toArray());
    }

    /** Reads a key, and leaves what follows it in the reader. */
    static Decoded<CircuitKey> read(ByteReader in) {
        int code = in.u8();
        int inputs = in.u8();
        Curve curve = code == Curve.BN254.code() ? Curve.BN254 : Curve.BLS12_381;
        byte[] points = in.bytes((FIXED_UNITS + 1 + inputs) * curve.g1Bytes());
        return in.failed() || code != curve.code() || inputs > MAX_INPUTS
                ? Decoded.refused("bad-key", "the key has an unknown curve or a wrong length")
                : Decoded.ok(new CircuitKey(curve, points));
    }

    public Curve curve() {
        return curve;
    }

    /** Returns the key's hash, which does not depend on the format of the file that the key came from. */
    public Bytes32 id() {
        return id;
    }

    public int inputCount() {
        return encoding[1];
    }

    public byte[] encode() {
        return encoding.clone();
    }

    /** Returns α and then the points K. */
    List<byte[]> g1Points() {
        return IntStream.concat(IntStream.of(0), IntStream.rangeClosed(FIXED_UNITS, FIXED_UNITS + inputCount()))
                .mapToObj(unit -> units(unit, 1))
                .toList();
    }

    /** Returns β, γ and δ. */
    List<byte[]> g2Points() {
        return List.of(units(1, 2), units(3, 2), units(5, 2));
    }

    /**
     * Refuses a key under which anybody can forge. If two of β, γ and δ are equal or opposite, two pairings of the
     * equation merge and it can be solved. If two points K are, a proof also holds for other inputs.
     */
    Decoded<CircuitKey> checkSoundness() {
        if (repeats(g2Points())) {
            return Decoded.refused(
                    "forgeable-key",
                    "anybody can forge proofs under this key, because two of its points beta, gamma and delta coincide."
                            + " Contribute to both phases of the setup (snarkjs powersoftau contribute, snarkjs zkey contribute),"
                            + " then export the key and prove again");
        }
        return repeats(g1Points().subList(1, inputCount() + 2))
                ? Decoded.refused(
                        "forgeable-key",
                        "anybody can move a proof to other inputs under this key, because two inputs share a point."
                                + " Give each public input a constraint of its own, and repeat the setup")
                : Decoded.ok(this);
    }

    private boolean repeats(List<byte[]> points) {
        return points.stream().map(this::withoutSign).distinct().count() < points.size();
    }

    /** BN254 stores y after x, and BLS12-381 stores the sign of y in the third bit. */
    private BigInteger withoutSign(byte[] point) {
        return curve == Curve.BN254
                ? new BigInteger(1, point, 0, point.length / 2)
                : new BigInteger(1, point).clearBit(point.length * Byte.SIZE - 3);
    }

    private byte[] units(int first, int count) {
        int from = HEADER_BYTES + first * curve.g1Bytes();
        return Arrays.copyOfRange(encoding, from, from + count * curve.g1Bytes());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CircuitKey key && id.equals(key.id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }
}
