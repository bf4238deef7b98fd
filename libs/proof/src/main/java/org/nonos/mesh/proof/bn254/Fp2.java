package org.nonos.mesh.proof.bn254;

import java.math.BigInteger;
import java.util.Optional;

/** An element {@code re + im * i} of the quadratic extension field, in which i² = -1. */
final class Fp2 implements Element<Fp2> {

    static final Fp2 ZERO = new Fp2(Fp.ZERO, Fp.ZERO);
    static final Fp2 ONE = new Fp2(Fp.ONE, Fp.ZERO);

    /** The element ξ = 9 + i is neither a square nor a cube. It defines the twist and the field of degree 12. */
    static final Fp2 XI = ONE.timesXi();

    final Fp re;
    final Fp im;

    Fp2(Fp re, Fp im) {
        this.re = re;
        this.im = im;
    }

    /** A sum of up to ten products. Each takes three multiplications (Karatsuba), and all share two reductions. */
    static final class Sum {
        private final ProductSum reals = new ProductSum();
        private final ProductSum imaginaries = new ProductSum();
        private final ProductSum mixed = new ProductSum();

        Sum add(Fp2 a, Fp2 b) {
            reals.add(a.re, b.re);
            imaginaries.add(a.im, b.im);
            mixed.add(a.re, a.im, b.re, b.im);
            return this;
        }

        Sum add(Fp2 a) {
            reals.add(a.re);
            mixed.add(a.re).add(a.im);
            return this;
        }

        /** Returns the sum, which must not be used again. */
        Fp2 finish() {
            Fp imaginary = mixed.subtract(reals).subtract(imaginaries).reduce();
            return new Fp2(reals.subtract(imaginaries).reduce(), imaginary);
        }
    }

    @Override
    public Fp2 combine(int mine, Fp2 other, int theirs) {
        return new Fp2(re.combine(mine, other.re, theirs), im.combine(mine, other.im, theirs));
    }

    @Override
    public Fp2 scaled(int factor) {
        return new Fp2(re.scaled(factor), im.scaled(factor));
    }

    @Override
    public Fp2 times(Fp2 other) {
        return new Sum().add(this, other).finish();
    }

    Fp2 times(Fp factor) {
        return new Fp2(re.times(factor), im.times(factor));
    }

    Fp2 timesXi() {
        return new Fp2(re.combine(9, im, -1), im.combine(9, re, 1));
    }

    @Override
    public Fp2 squared() {
        return new Fp2(
                new ProductSum().add(re, im, re, im.negate()).reduce(),
                new ProductSum().add(re, re, im, Fp.ZERO).reduce());
    }

    @Override
    public Fp2 inverse() {
        return conjugate().times(norm().inverse());
    }

    @Override
    public boolean isZero() {
        return re.isZero() && im.isZero();
    }

    Fp2 conjugate() {
        return new Fp2(re, im.negate());
    }

    Fp2 power(BigInteger exponent) {
        Fp2 result = ONE;
        for (int bit = exponent.bitLength() - 1; bit >= 0; bit--) {
            result = exponent.testBit(bit) ? result.squared().times(this) : result.squared();
        }
        return result;
    }

    /** Returns a square root if there is one, by the formula for complex numbers. */
    Optional<Fp2> squareRoot() {
        if (im.isZero()) {
            return re.squareRoot()
                    .map(root -> new Fp2(root, Fp.ZERO))
                    .or(() -> re.negate().squareRoot().map(root -> new Fp2(Fp.ZERO, root)));
        }
        Fp half = Fp.ONE.scaled(2).inverse();
        return norm().squareRoot()
                .flatMap(length -> re.plus(length)
                        .times(half)
                        .squareRoot()
                        .or(re.minus(length).times(half)::squareRoot))
                .map(real -> new Fp2(real, im.times(half).times(real.inverse())));
    }

    /** Tells whether this element is larger than its negative. The imaginary parts are compared first. */
    boolean isLarger() {
        return im.isZero() ? re.isLarger() : im.isLarger();
    }

    private Fp norm() {
        return new ProductSum().add(re, re).add(im, im).reduce();
    }
}
