package org.nonos.mesh.proof.formats;

import java.math.BigInteger;
import org.nonos.mesh.proof.attached.Curve;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.G2Point;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.proof.bn254.G1;
import org.nonos.mesh.proof.bn254.G2;

/** Checks a point in one of the forms that files use, and returns its canonical encoding. */
final class PointForms {

    private static final int COMPRESSED = 0x80;
    private static final int LARGER = 0x40;

    private PointForms() {}

    static int coordinateBytes(Curve curve) {
        return curve == Curve.BN254 ? Bn254.NUMBER_BYTES : G1Point.ENCODED_BYTES;
    }

    static boolean isCompressed(byte[] point) {
        return point.length > 0 && (point[0] & COMPRESSED) != 0;
    }

    static byte[] g1(Curve curve, byte[] point, boolean compressed) {
        refuseIdentity(point);
        return switch (curve) {
            case BN254 ->
                Refusal.unwrap(compressed ? G1.decompress(x(point), (point[0] & LARGER) != 0) : G1.decode(point))
                        .encode();
            case BLS12_381 ->
                Refusal.unwrap(compressed ? G1Point.decode(point) : G1Point.decodeCoordinates(point))
                        .encode();
        };
    }

    static byte[] g2(Curve curve, byte[] point, boolean compressed) {
        refuseIdentity(point);
        return switch (curve) {
            case BN254 ->
                Refusal.unwrap(compressed ? G2.decompress(x(point), (point[0] & LARGER) != 0) : G2.decode(point))
                        .encode();
            case BLS12_381 ->
                Refusal.unwrap(compressed ? G2Point.decode(point) : G2Point.decodeCoordinates(point))
                        .encode();
        };
    }

    /** In every form, the identity is zero apart from its flags. */
    private static void refuseIdentity(byte[] point) {
        if (new BigInteger(1, withoutFlags(point)).signum() == 0) {
            throw Refusal.identity();
        }
    }

    private static byte[] x(byte[] compressed) {
        if (!isCompressed(compressed)) {
            throw new Refusal("bad-point", "a compressed point lacks its flag, so the file is damaged");
        }
        return withoutFlags(compressed);
    }

    private static byte[] withoutFlags(byte[] point) {
        byte[] bare = point.clone();
        bare[0] = (byte) (bare[0] & ~(COMPRESSED | LARGER));
        return bare;
    }
}
