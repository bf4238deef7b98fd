package org.nonos.mesh.proof.bn254;

import java.math.BigInteger;
import java.util.Arrays;

/** The parameters of the curve follow from one number, as Barreto and Naehrig describe (IACR 2005/133). */
public final class Bn254 {

    /** A coordinate and a scalar both take this many bytes. */
    public static final int NUMBER_BYTES = 32;

    static final BigInteger SEED = BigInteger.valueOf(4_965_661_367_192_848_881L);

    /** Coordinates are numbers below this prime p. */
    public static final BigInteger MODULUS = polynomial(36, 36, 24, 6, 1);

    /** Both groups have this prime order r, and public inputs are numbers below it. */
    public static final BigInteger ORDER = polynomial(36, 36, 18, 6, 1);

    private Bn254() {}

    /** Writes a number from 0 to 2^256 - 1 as 32 big-endian bytes. */
    public static byte[] bytes(BigInteger number) {
        if (number.signum() < 0 || number.bitLength() > NUMBER_BYTES * Byte.SIZE) {
            throw new IllegalArgumentException("the number does not fit 32 bytes");
        }
        return Arrays.copyOfRange(number.setBit(NUMBER_BYTES * Byte.SIZE).toByteArray(), 1, NUMBER_BYTES + 1);
    }

    /** Evaluates a polynomial at the seed. The highest coefficient comes first. */
    static BigInteger polynomial(int... coefficients) {
        BigInteger value = BigInteger.ZERO;
        for (int coefficient : coefficients) {
            value = value.multiply(SEED).add(BigInteger.valueOf(coefficient));
        }
        return value;
    }

    /**
     * Returns the windowed non-adjacent form of a number that is not negative, lowest digit first. Each digit is zero or
     * odd, and its magnitude is below 2^(width - 1).
     */
    static int[] signedDigits(BigInteger number, int width) {
        int[] digits = new int[number.bitLength() + width];
        int length = 0;
        int carry = 0;
        int at = 0;
        while (at < number.bitLength() || carry != 0) {
            if (number.testBit(at) == (carry == 1)) {
                at++;
                continue;
            }
            int window = carry;
            for (int bit = 0; bit < width; bit++) {
                window += number.testBit(at + bit) ? 1 << bit : 0;
            }
            carry = window >> (width - 1);
            digits[at] = window - (carry << width);
            length = at + 1;
            at += width;
        }
        return Arrays.copyOf(digits, length);
    }
}
