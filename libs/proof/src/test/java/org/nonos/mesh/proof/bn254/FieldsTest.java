package org.nonos.mesh.proof.bn254;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.Seeds;

/** Compares the limb arithmetic with BigInteger, and the shortcuts in the extension fields with the plain formulas. */
class FieldsTest {

    private static final BigInteger P = Bn254.MODULUS;
    private static final BigInteger INVERSE_RADIX =
            BigInteger.ONE.shiftLeft(260).modInverse(P);

    private final Random random = Seeds.random("FieldsTest");

    /** The edge cases appear both as values and as Montgomery forms, because the limbs hold the latter. */
    private List<BigInteger> numbers() {
        Stream<BigInteger> edges = Stream.concat(
                        Stream.of(BigInteger.ZERO, P.shiftRight(1)),
                        IntStream.of(52, 104, 156, 208, 252).mapToObj(BigInteger.ONE::shiftLeft))
                .flatMap(edge -> Stream.of(edge, edge.subtract(BigInteger.ONE), edge.negate()))
                .flatMap(edge -> Stream.of(edge, edge.multiply(INVERSE_RADIX)));
        return Stream.concat(
                        edges,
                        Stream.generate(() -> new BigInteger(300, random)).limit(20))
                .map(number -> number.mod(P))
                .toList();
    }

    @Test
    void arithmeticAgreesWithBigIntegerUpToTheStatedLimits() {
        List<BigInteger> numbers = numbers();
        for (BigInteger a : numbers) {
            for (BigInteger b : numbers) {
                Fp x = Fp.of(a);
                Fp y = Fp.of(b);
                ProductSum longest = new ProductSum();
                IntStream.range(0, 64).forEach(i -> longest.add(x, y));

                expect(x.times(y), a.multiply(b));
                expect(x.plus(y), a.add(b));
                expect(x.combine(32, y, -32), a.subtract(b).shiftLeft(5));
                expect(longest.reduce(), a.multiply(b).shiftLeft(6));
                expect(
                        new ProductSum().subtract(longest).reduce(),
                        a.multiply(b).shiftLeft(6).negate());
            }
        }
    }

    private static void expect(Fp found, BigInteger wanted) {
        assertThat(found.value()).isEqualTo(wanted.mod(P));
        assertThat(found.isZero()).isEqualTo(wanted.mod(P).signum() == 0);
        assertThat(Math.abs(found.l4)).isLessThan(Fp.P4 / 100 * 51);
    }

    @Test
    void signedDigitsAddUpToTheirNumber() {
        for (BigInteger number : numbers()) {
            int[] digits = Bn254.signedDigits(number, 4);
            assertThat(IntStream.range(0, digits.length)
                            .mapToObj(i -> BigInteger.valueOf(digits[i]).shiftLeft(i))
                            .reduce(BigInteger.ZERO, BigInteger::add))
                    .isEqualTo(number);
        }
    }

    @Test
    void exactlyTheSquaresHaveRoots() {
        for (int i = 0; i < 10; i++) {
            Fp a = Fp.of(new BigInteger(253, random));
            for (Fp2 root : List.of(new Fp2(a, a.squared()), new Fp2(a, Fp.ZERO), new Fp2(Fp.ZERO, a))) {
                Fp2 square = root.squared();
                assertThat(square.squareRoot()
                                .orElseThrow()
                                .squared()
                                .minus(square)
                                .isZero())
                        .isTrue();
                assertThat(square.timesXi().squareRoot()).isEmpty();
            }
        }
    }

    @Test
    void theFinalExponentiationIsThePlainPower() {
        Fp12 base = Pairing.millerLoop(List.of(new Pairing.Pair(G1.GENERATOR, new Lines(G2.GENERATOR))));
        BigInteger exponent = P.pow(12).subtract(BigInteger.ONE).divide(Bn254.ORDER);
        Fp12 plain = Fp12.ONE;
        for (int bit = exponent.bitLength() - 1; bit >= 0; bit--) {
            plain = exponent.testBit(bit) ? plain.squared().times(base) : plain.times(plain);
        }
        assertThat(plain.isOne()).isFalse();
        assertThat(Pairing.finalExponentiation(base).times(plain.inverse()).isOne())
                .isTrue();
    }
}
