package org.nonos.mesh.proof.bn254;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;

/**
 * A point (x / z², y / z³) of a curve y² = x³ + b, in Jacobian coordinates. The identity has z = 0. One point has many
 * representations, so compare points by their difference.
 */
record Point<F extends Element<F>>(F x, F y, F z) {

    private static final int WINDOW_BITS = 4;

    boolean isIdentity() {
        return z.isZero();
    }

    Point<F> negate() {
        return new Point<>(x, y.negate(), z);
    }

    /** Doubles the point. {@link Lines} relies on the tangent's slope being 3x² divided by the result's z. */
    Point<F> doubled() {
        F rise = x.squared().scaled(3);
        F yy = y.squared();
        F xyy = x.times(yy);
        F newX = rise.squared().combine(1, xyy, -8);
        F newY = rise.times(xyy.combine(4, newX, -1)).combine(1, yy.squared(), -8);
        return new Point<>(newX, newY, y.times(z).scaled(2));
    }

    /** Adds any two points. {@link Lines} relies on the chord's slope being {@code rise} divided by the result's z. */
    Point<F> plus(Point<F> other) {
        if (isIdentity() || other.isIdentity()) {
            return isIdentity() ? other : this;
        }
        F zz = z.squared();
        F otherZz = other.z.squared();
        F scaledX = x.times(otherZz);
        F scaledY = y.times(otherZz).times(other.z);
        F run = other.x.times(zz).minus(scaledX);
        F rise = other.y.times(zz).times(z).minus(scaledY);
        if (run.isZero() && rise.isZero()) {
            return doubled();
        }
        F runSquared = run.squared();
        F runCubed = runSquared.times(run);
        F shiftedX = scaledX.times(runSquared);
        F newX = rise.squared().minus(runCubed).combine(1, shiftedX, -2);
        F newY = rise.times(shiftedX.minus(newX)).minus(scaledY.times(runCubed));
        return new Point<>(newX, newY, z.times(other.z).times(run));
    }

    Point<F> times(BigInteger factor) {
        return sumOfProducts(List.of(this), List.of(factor));
    }

    /** Returns the same point with z = 1. The identity has no such form. */
    Point<F> affine() {
        F inverse = z.inverse();
        F squared = inverse.squared();
        return new Point<>(x.times(squared), y.times(squared).times(inverse), z.times(inverse));
    }

    /** Multiplies one or more points by factors that are not negative, sharing the doublings (Straus's method). */
    static <F extends Element<F>> Point<F> sumOfProducts(List<Point<F>> points, List<BigInteger> factors) {
        List<int[]> digits = factors.stream()
                .map(factor -> Bn254.signedDigits(factor, WINDOW_BITS))
                .toList();
        List<List<Point<F>>> multiples =
                points.stream().map(Point::oddMultiples).toList();
        F zero = points.getFirst().z.scaled(0);
        Point<F> sum = new Point<>(zero, zero, zero);
        for (int at = digits.stream().mapToInt(row -> row.length).max().orElse(0) - 1; at >= 0; at--) {
            sum = sum.doubled();
            for (int i = 0; i < points.size(); i++) {
                int digit = at < digits.get(i).length ? digits.get(i)[at] : 0;
                if (digit != 0) {
                    Point<F> multiple = multiples.get(i).get(Math.abs(digit) / 2);
                    sum = sum.plus(digit > 0 ? multiple : multiple.negate());
                }
            }
        }
        return sum;
    }

    private List<Point<F>> oddMultiples() {
        return Stream.iterate(this, doubled()::plus)
                .limit(1 << (WINDOW_BITS - 2))
                .toList();
    }
}
