package org.nonos.mesh.proof.bn254;

import java.math.BigInteger;
import org.nonos.mesh.protocol.wire.Decoded;

/** A point of the second group, which is the subgroup of order r on the twist y² = x³ + 3 / ξ. It is never the identity. */
public final class G2 {

    public static final int BYTES = 4 * Bn254.NUMBER_BYTES;

    /** This is the generator that EIP-197 names. */
    public static final G2 GENERATOR = new G2(new Point<>(
            new Fp2(
                    hex("1800deef121f1e76426a00665e5c4479674322d4f75edadd46debd5cd992f6ed"),
                    hex("198e9393920d483a7260bfb731fb5d25f1aa493335a9e71297e485b7aef312c2")),
            new Fp2(
                    hex("12c85ea5db8c6deb4aab71808dcb408fe3d1e7690c43d37b4ce6cc0166fa7daa"),
                    hex("090689d0585ff075ec9e99ad690c3395bc4b313370b38ef355acdadcd122975b")),
            Fp2.ONE));

    private static final Fp2 TWIST_CONSTANT = Fp2.XI.inverse().scaled(3);

    /** The point always has z = 1. */
    final Point<Fp2> point;

    private G2(Point<Fp2> point) {
        this.point = point;
    }

    /** Reads x and y as in EIP-197, imaginary parts first, and checks range, curve and subgroup. */
    public static Decoded<G2> decode(byte[] bytes) {
        return Coordinates.decode(bytes, 4)
                .then(parts -> checked(new Fp2(parts.get(1), parts.get(0)), new Fp2(parts.get(3), parts.get(2))));
    }

    /** Finds the point with the given x and the larger or the smaller of its two possible y. */
    public static Decoded<G2> decompress(byte[] xBytes, boolean larger) {
        return Coordinates.decode(xBytes, 2).then(parts -> {
            Fp2 x = new Fp2(parts.get(1), parts.get(0));
            return ySquared(x)
                    .squareRoot()
                    .map(y -> checked(x, y.isLarger() == larger ? y : y.negate()))
                    .orElseGet(Coordinates::offCurve);
        });
    }

    private static Decoded<G2> checked(Fp2 x, Fp2 y) {
        if (!y.squared().minus(ySquared(x)).isZero()) {
            return Coordinates.offCurve();
        }
        Point<Fp2> point = new Point<>(x, y, Fp2.ONE);
        return isInSubgroup(point)
                ? Decoded.ok(new G2(point))
                : Decoded.refused("bad-point", "a point is outside the subgroup G2 of BN254");
    }

    static Fp2 ySquared(Fp2 x) {
        return x.squared().times(x).plus(TWIST_CONSTANT);
    }

    /**
     * Tests [u + 1]Q + ψ([u]Q) + ψ²([u]Q) = ψ³([2u]Q) for the seed u, which takes a quarter of the work of multiplying by r
     * (Dai, Lin, Zhao and Zhou, IACR 2022/348).
     */
    private static boolean isInSubgroup(Point<Fp2> point) {
        Point<Fp2> multiple = point.times(Bn254.SEED);
        Point<Fp2> once = frobenius(multiple);
        Point<Fp2> twice = frobenius(once);
        return point.plus(multiple)
                .plus(once)
                .plus(twice)
                .plus(frobenius(twice).doubled().negate())
                .isIdentity();
    }

    /** Applies the endomorphism ψ, which multiplies a point of the subgroup by p. */
    static Point<Fp2> frobenius(Point<Fp2> point) {
        return new Point<>(
                point.x().conjugate().times(Fp12.FROBENIUS.get(2)),
                point.y().conjugate().times(Fp12.FROBENIUS.get(3)),
                point.z().conjugate());
    }

    /** Multiplies by a factor that must not be a multiple of r. */
    public G2 times(BigInteger factor) {
        return new G2(point.times(factor.mod(Bn254.ORDER)).affine());
    }

    public byte[] encode() {
        return Coordinates.encode(point.x().im, point.x().re, point.y().im, point.y().re);
    }

    private static Fp hex(String digits) {
        return Fp.of(new BigInteger(digits, 16));
    }
}
