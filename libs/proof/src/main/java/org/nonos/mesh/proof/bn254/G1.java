package org.nonos.mesh.proof.bn254;

import java.math.BigInteger;
import java.util.List;
import org.nonos.mesh.protocol.wire.Decoded;

/** A point of the first group, which is the whole curve y² = x³ + 3. It therefore needs no subgroup check. */
public final class G1 {

    public static final int BYTES = 2 * Bn254.NUMBER_BYTES;
    public static final G1 GENERATOR = new G1(new Point<>(Fp.ONE, Fp.ONE.scaled(2), Fp.ONE));

    final Point<Fp> point;

    private G1(Point<Fp> point) {
        this.point = point;
    }

    /** Reads x and y as in EIP-196, but refuses the identity, which no sound key or proof contains. */
    public static Decoded<G1> decode(byte[] bytes) {
        return Coordinates.decode(bytes, 2).then(parts -> checked(parts.get(0), parts.get(1)));
    }

    /** Finds the point with the given x and the larger or the smaller of its two possible y. */
    public static Decoded<G1> decompress(byte[] x, boolean larger) {
        return Coordinates.decode(x, 1)
                .then(parts -> ySquared(parts.getFirst())
                        .squareRoot()
                        .map(y -> checked(parts.getFirst(), y.isLarger() == larger ? y : y.negate()))
                        .orElseGet(Coordinates::offCurve));
    }

    private static Decoded<G1> checked(Fp x, Fp y) {
        return y.squared().minus(ySquared(x)).isZero()
                ? Decoded.ok(new G1(new Point<>(x, y, Fp.ONE)))
                : Coordinates.offCurve();
    }

    private static Fp ySquared(Fp x) {
        return x.squared().times(x).combine(1, Fp.ONE, 3);
    }

    static G1 sumOfProducts(List<G1> points, List<BigInteger> factors) {
        return new G1(
                Point.sumOfProducts(points.stream().map(each -> each.point).toList(), factors));
    }

    public G1 times(BigInteger factor) {
        return new G1(point.times(factor.mod(Bn254.ORDER)));
    }

    public G1 plus(G1 other) {
        return new G1(point.plus(other.point));
    }

    public G1 negate() {
        return new G1(point.negate());
    }

    /** Writes x and y as in EIP-196, where the identity is all zeros. */
    public byte[] encode() {
        if (point.isIdentity()) {
            return new byte[BYTES];
        }
        Point<Fp> affine = point.affine();
        return Coordinates.encode(affine.x(), affine.y());
    }
}
