package org.nonos.mesh.proof.formats;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.attached.CircuitKey;
import org.nonos.mesh.proof.attached.Curve;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.proof.bn254.G1;
import org.nonos.mesh.proof.bn254.G2;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Reads what arkworks serializes over BN254, compressed or not. Coordinates are little-endian with real parts first, and a point's
 * last byte carries its flags. Each method returns empty for a file of another layout.
 */
final class ArkworksBn254 {

    private static final int LARGER_Y = 0x80;
    private static final int INFINITY = 0x40;

    // These lengths are counted in points of G1. A point of G2 counts twice.
    private static final int KEY_UNITS = 7;
    private static final int PROOF_UNITS = 4;

    private final byte[] file;
    private final boolean compressed;
    private final int unitBytes;

    private ArkworksBn254(byte[] file, boolean compressed) {
        this.file = file;
        this.compressed = compressed;
        this.unitBytes = Bn254.NUMBER_BYTES * (compressed ? 1 : 2);
    }

    static Optional<CircuitKey> key(byte[] file) {
        return layouts(file).filter(ArkworksBn254::startsLikeKey).findFirst().map(ArkworksBn254::readKey);
    }

    /** A proof of gnark can have the same length, but its bytes give no point of G2 when they are read backwards. */
    static Optional<ProofPoints> proof(byte[] file) {
        return layouts(file)
                .filter(layout -> file.length == PROOF_UNITS * layout.unitBytes && layout.hasSecondPoint())
                .findFirst()
                .map(ArkworksBn254::readProof);
    }

    private static Stream<ArkworksBn254> layouts(byte[] file) {
        return Stream.of(new ArkworksBn254(file, true), new ArkworksBn254(file, false));
    }

    private boolean hasSecondPoint() {
        return Refusal.catching(() -> g2(unitBytes)).isOk();
    }

    private boolean startsLikeKey() {
        return file.length >= KEY_UNITS * unitBytes + Long.BYTES
                && count() > 0
                && count() <= Integer.MAX_VALUE
                && hasSecondPoint();
    }

    private long count() {
        return Long.reverseBytes(ByteBuffer.wrap(file).getLong(KEY_UNITS * unitBytes));
    }

    private CircuitKey readKey() {
        Refusal.checkInputCount(count() - 1);
        int start = KEY_UNITS * unitBytes + Long.BYTES;
        if (file.length != start + count() * unitBytes) {
            throw new Refusal(
                    "wrong-length",
                    "it begins like a key of arkworks, but has the wrong length."
                            + " Serialize the VerifyingKey, which is the field vk of a ProvingKey or a PreparedVerifyingKey");
        }
        ByteWriter points = new ByteWriter().bytes(g1(0));
        IntStream.of(1, 3, 5).forEach(unit -> points.bytes(g2(unit * unitBytes)));
        IntStream.range(0, (int) count()).forEach(i -> points.bytes(g1(start + i * unitBytes)));
        return new CircuitKey(Curve.BN254, points.toArray());
    }

    private ProofPoints readProof() {
        return new ProofPoints(
                Curve.BN254,
                PublicBytes.of(new ByteWriter()
                        .bytes(g1(0))
                        .bytes(g2(unitBytes))
                        .bytes(g1(3 * unitBytes))
                        .toArray()));
    }

    private byte[] g1(int at) {
        byte[] point = bigEndian(at, unitBytes);
        return Refusal.unwrap(compressed ? G1.decompress(point, hasFlag(at + unitBytes, LARGER_Y)) : G1.decode(point))
                .encode();
    }

    private byte[] g2(int at) {
        byte[] point = bigEndian(at, 2 * unitBytes);
        return Refusal.unwrap(
                        compressed ? G2.decompress(point, hasFlag(at + 2 * unitBytes, LARGER_Y)) : G2.decode(point))
                .encode();
    }

    /** Reverses each coordinate as a whole, which also puts its imaginary part first, and clears the flags. */
    private byte[] bigEndian(int at, int length) {
        if (hasFlag(at + length, INFINITY)) {
            throw Refusal.identity();
        }
        int width = compressed ? length : length / 2;
        byte[] point = new byte[length];
        for (int start = 0; start < length; start += width) {
            for (int i = 0; i < width; i++) {
                point[start + i] = file[at + start + width - 1 - i];
            }
        }
        point[length - width] = (byte) (point[length - width] & ~LARGER_Y);
        return point;
    }

    private boolean hasFlag(int endOfPoint, int flag) {
        return (file[endOfPoint - 1] & flag) != 0;
    }
}
