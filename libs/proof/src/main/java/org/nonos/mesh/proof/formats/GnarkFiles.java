package org.nonos.mesh.proof.formats;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.attached.CircuitKey;
import org.nonos.mesh.proof.attached.Curve;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Reads what gnark's {@code WriteTo} and {@code WriteRawTo} write. The files have no header, so they are recognised by a
 * count that fits their length. Each method returns empty for a file of another layout.
 */
final class GnarkFiles {

    private static final int COUNT_BYTES = 4;
    private static final int WITNESS_HEADER_BYTES = 3 * COUNT_BYTES;

    // These lengths are counted in points of G1. A point of G2 counts twice.
    private static final int KEY_UNITS = 9;
    private static final int PROOF_UNITS = 4;
    private static final int PLONK_PROOF_UNITS = 8;

    private final byte[] file;
    private final Curve curve;
    private final boolean compressed;
    private final int unitBytes;

    private GnarkFiles(byte[] file, Curve curve) {
        this.file = file;
        this.curve = curve;
        this.compressed = PointForms.isCompressed(file);
        this.unitBytes = PointForms.coordinateBytes(curve) * (compressed ? 1 : 2);
    }

    static Optional<CircuitKey> key(byte[] file) {
        if (layouts(file).anyMatch(GnarkFiles::isPlonkKey)) {
            throw plonk();
        }
        return layouts(file)
                .filter(layout -> layout.hasListAfter(KEY_UNITS, layout.unitBytes))
                .findFirst()
                .map(GnarkFiles::readKey);
    }

    static Optional<ProofPoints> proof(byte[] file) {
        if (layouts(file).anyMatch(layout -> layout.hasListAfter(PLONK_PROOF_UNITS, Bytes32.LENGTH))) {
            throw plonk();
        }
        return layouts(file).filter(GnarkFiles::isProof).findFirst().map(GnarkFiles::readProof);
    }

    static Optional<List<BigInteger>> inputs(byte[] file) {
        long total = count(file, 2 * COUNT_BYTES);
        long secrets = count(file, COUNT_BYTES);
        if (file.length != WITNESS_HEADER_BYTES + total * Bytes32.LENGTH || count(file, 0) + secrets != total) {
            return Optional.empty();
        }
        if (secrets > 0) {
            throw new Refusal(
                    "wrong-file",
                    "it is gnark's full witness, which holds secrets. Write the result of witness.Public() instead");
        }
        Refusal.checkInputCount(total);
        return Optional.of(IntStream.range(0, (int) total)
                .mapToObj(i -> new BigInteger(1, file, WITNESS_HEADER_BYTES + i * Bytes32.LENGTH, Bytes32.LENGTH))
                .toList());
    }

    /** The files of snarkjs begin with their type and small counts, so they could fit by accident. */
    private static Stream<GnarkFiles> layouts(byte[] file) {
        boolean startsWithLetter = file.length > 0 && file[0] >= 'a';
        return startsWithLetter ? Stream.empty() : Stream.of(Curve.values()).map(curve -> new GnarkFiles(file, curve));
    }

    private boolean hasListAfter(int units, int itemBytes) {
        long count = count(file, units * unitBytes);
        return count > 0 && count * itemBytes <= file.length - units * unitBytes - COUNT_BYTES;
    }

    /** A PLONK key begins with its domain's size and that size's inverse, in newer releases after two more numbers. */
    private boolean isPlonkKey() {
        return IntStream.of(0, 2 * Long.BYTES)
                .anyMatch(at -> file.length >= at + Long.BYTES + Bytes32.LENGTH
                        && new BigInteger(1, file, at, Long.BYTES)
                                .multiply(new BigInteger(1, file, at + Long.BYTES, Bytes32.LENGTH))
                                .mod(curve.order())
                                .equals(BigInteger.ONE));
    }

    /** The three points alone are what Ethereum's contracts take. Over BLS12-381, the reader of arkworks takes them. */
    private boolean isProof() {
        int end = PROOF_UNITS * unitBytes;
        return (file.length == end && curve == Curve.BN254)
                || file.length == end + COUNT_BYTES + (count(file, end) + 1) * unitBytes;
    }

    /** The key holds α₁, β₁, β₂, γ₂, δ₁, δ₂, the points K and the commitments. Verifying needs neither β₁ nor δ₁. */
    private CircuitKey readKey() {
        int count = (int) count(file, KEY_UNITS * unitBytes);
        int start = KEY_UNITS * unitBytes + COUNT_BYTES;
        int end = start + count * unitBytes;
        refuseCommitments(end);
        Refusal.checkInputCount(count - 1L);
        int rest = file.length - end;
        boolean current = rest == 2 * COUNT_BYTES && count(file, end + COUNT_BYTES) == 0;
        // Older releases wrote nothing here, or a commitment key of two points of G2 even if it was not used.
        if (!current && rest != 0 && rest != COUNT_BYTES + 4 * unitBytes) {
            throw new Refusal(
                    "wrong-length",
                    "it begins like a key of gnark, but has the wrong length. Write it again with WriteTo");
        }
        ByteWriter points = new ByteWriter().bytes(g1(0));
        IntStream.of(2, 4, 7).forEach(unit -> points.bytes(g2(unit * unitBytes)));
        IntStream.range(0, count).forEach(i -> points.bytes(g1(start + i * unitBytes)));
        return new CircuitKey(curve, points.toArray());
    }

    private ProofPoints readProof() {
        refuseCommitments(PROOF_UNITS * unitBytes);
        return new ProofPoints(
                curve,
                PublicBytes.of(new ByteWriter()
                        .bytes(g1(0))
                        .bytes(g2(unitBytes))
                        .bytes(g1(3 * unitBytes))
                        .toArray()));
    }

    private void refuseCommitments(int at) {
        if (count(file, at) > 0) {
            throw commitments();
        }
    }

    private byte[] g1(int at) {
        return PointForms.g1(curve, Arrays.copyOfRange(file, at, at + unitBytes), compressed);
    }

    private byte[] g2(int at) {
        return PointForms.g2(curve, Arrays.copyOfRange(file, at, at + 2 * unitBytes), compressed);
    }

    /** Returns -1 if the file ends before the count does. */
    private static long count(byte[] file, int at) {
        return at + COUNT_BYTES <= file.length
                ? Integer.toUnsignedLong(ByteBuffer.wrap(file).getInt(at))
                : -1;
    }

    static Refusal commitments() {
        return new Refusal(
                "gnark-commitments",
                "it uses gnark's commitments, which change Groth16's equation and are not supported."
                        + " Build the circuit without api.Commit, which gnark's range checks, lookups and emulated fields call");
    }

    static Refusal plonk() {
        return Refusal.notGroth16("PLONK", "Use gnark's groth16.Setup and groth16.Prove");
    }
}
