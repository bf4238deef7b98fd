package org.nonos.mesh.proof.bn254;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An element of the field in which pairings take their values: a polynomial in w with six coefficients from {@link Fp2},
 * where w⁶ = ξ. Each coefficient of a product is one sum of products, so it is reduced only once.
 */
final class Fp12 {

    private static final int DEGREE = 6;

    static final Fp12 ONE = of(k -> k == 0 ? Fp2.ONE : Fp2.ZERO);

    /** Raising w to the power p multiplies it by this factor. */
    private static final Fp2 FROBENIUS_OF_W = Fp2.XI.power(Bn254.MODULUS.divide(BigInteger.valueOf(DEGREE)));

    /** Raising w^k to the power p multiplies it by the factor at index k. */
    static final List<Fp2> FROBENIUS = Stream.iterate(Fp2.ONE, factor -> factor.times(FROBENIUS_OF_W))
            .limit(DEGREE)
            .toList();

    private final Fp2[] c;

    private Fp12(Fp2[] coefficients) {
        this.c = coefficients;
    }

    private static Fp12 of(IntFunction<Fp2> coefficient) {
        Fp2[] coefficients = new Fp2[DEGREE];
        Arrays.setAll(coefficients, coefficient);
        return new Fp12(coefficients);
    }

    Fp12 times(Fp12 other) {
        Fp12 wrapped = of(k -> other.c[k].timesXi());
        return of(k -> {
            Fp2.Sum sum = new Fp2.Sum();
            for (int i = 0; i < DEGREE; i++) {
                sum.add(c[i], i <= k ? other.c[k - i] : wrapped.c[k - i + DEGREE]);
            }
            return sum.finish();
        });
    }

    Fp12 squared() {
        Fp12 wrapped = of(k -> c[k].timesXi());
        Fp12 doubled = of(k -> c[k].scaled(2));
        return of(k -> {
            Fp2.Sum sum = new Fp2.Sum();
            for (int i = 0; i < DEGREE; i++) {
                int j = i <= k ? k - i : k - i + DEGREE;
                if (i <= j) {
                    sum.add(i == j ? c[i] : doubled.c[i], i <= k ? c[j] : wrapped.c[j]);
                }
            }
            return sum.finish();
        });
    }

    /** Multiplies by {@code 1 + linear * w + cubic * w³}, which is the form of a line's value. */
    Fp12 timesLine(Fp2 linear, Fp2 cubic) {
        Fp2 wrappedLinear = linear.timesXi();
        Fp2 wrappedCubic = cubic.timesXi();
        return of(k -> new Fp2.Sum()
                .add(c[k])
                .add(c[(k + 5) % DEGREE], k < 1 ? wrappedLinear : linear)
                .add(c[(k + 3) % DEGREE], k < 3 ? wrappedCubic : cubic)
                .finish());
    }

    /** Squares an element of the cyclotomic subgroup (Granger and Scott, IACR 2009/565, section 3.2). */
    Fp12 cyclotomicSquared() {
        Fp2 first = c[0].times(c[3]);
        Fp2 second = c[1].times(c[4]);
        Fp2 third = c[2].times(c[5]);
        return new Fp12(new Fp2[] {
            squares(0, first).combine(3, c[0], -2),
            third.timesXi().combine(6, c[1], 2),
            squares(1, second).combine(3, c[2], -2),
            first.combine(6, c[3], 2),
            squares(2, third).combine(3, c[4], -2),
            second.combine(6, c[5], 2)
        });
    }

    /** Returns a² + ξb² for the coefficients k and k + 3, as (a + b)(a + ξb) - (1 + ξ)ab. */
    private Fp2 squares(int k, Fp2 product) {
        return c[k].plus(c[k + 3]).times(c[k].plus(c[k + 3].timesXi())).minus(product.plus(product.timesXi()));
    }

    /** Raises to the power p⁶, which inverts an element of the cyclotomic subgroup. */
    Fp12 conjugate() {
        return of(k -> k % 2 == 0 ? c[k] : c[k].negate());
    }

    /** Raises to the power p. */
    Fp12 frobenius() {
        return of(k -> c[k].conjugate().times(FROBENIUS.get(k)));
    }

    /** The product of an element and its five conjugates lies in Fp2, where it is inverted. */
    Fp12 inverse() {
        Fp12 twoConjugates = times(conjugate()).frobenius().frobenius();
        Fp12 conjugates =
                conjugate().times(twoConjugates).times(twoConjugates.frobenius().frobenius());
        Fp2 factor = times(conjugates).c[0].inverse();
        return of(k -> conjugates.c[k].times(factor));
    }

    boolean isOne() {
        return IntStream.range(0, DEGREE).allMatch(k -> c[k].minus(ONE.c[k]).isZero());
    }
}
