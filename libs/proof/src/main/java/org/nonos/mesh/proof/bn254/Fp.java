package org.nonos.mesh.proof.bn254;

import java.math.BigInteger;
import java.util.Optional;

/**
 * A number modulo p, held in Montgomery form (multiplied by 2^260) as five limbs of 52 bits. Java has no addition with
 * carry, so the spare bits of each limb collect the carries.
 *
 * <p>The constructor establishes the only invariant: the four low limbs are from 0 to 2^52 - 1, the top limb is signed,
 * and the magnitude of the whole is below 0.51 p. Zero therefore has one representation, but other numbers can have two.
 */
final class Fp implements Element<Fp> {

    static final int LIMB_BITS = 52;
    static final long LIMB_MASK = (1L << LIMB_BITS) - 1;

    // These are the limbs of p, lowest first.
    static final long P0 = 0x8c16d87cfd47L;
    static final long P1 = 0x916871ca8d3c2L;
    static final long P2 = 0x181585d97816aL;
    static final long P3 = 0xa029b85045b68L;
    static final long P4 = 0x30644e72e131L;

    private static final int RADIX_BITS = 5 * LIMB_BITS;

    /** This is 2^64 / P4, with a relative error below 2^-17. */
    private static final long RECIPROCAL = Long.divideUnsigned(-1L, P4);

    private static final Fp RADIX_SQUARED =
            limbs(BigInteger.ONE.shiftLeft(2 * RADIX_BITS).mod(Bn254.MODULUS));
    private static final Fp PLAIN_ONE = limbs(BigInteger.ONE);
    private static final BigInteger ROOT_EXPONENT =
            Bn254.MODULUS.add(BigInteger.ONE).shiftRight(2);

    static final Fp ZERO = limbs(BigInteger.ZERO);
    static final Fp ONE = of(BigInteger.ONE);

    final long l0;
    final long l1;
    final long l2;
    final long l3;
    final long l4;

    /** Subtracts the nearest multiple of p. Limbs may have magnitudes up to 2^62, and the whole up to 256 p. */
    Fp(long t0, long t1, long t2, long t3, long t4) {
        long quotient = Math.multiplyHigh(t4 + P4 / 2, RECIPROCAL);
        long sum = t0 - quotient * P0;
        l0 = sum & LIMB_MASK;
        sum = t1 - quotient * P1 + (sum >> LIMB_BITS);
        l1 = sum & LIMB_MASK;
        sum = t2 - quotient * P2 + (sum >> LIMB_BITS);
        l2 = sum & LIMB_MASK;
        sum = t3 - quotient * P3 + (sum >> LIMB_BITS);
        l3 = sum & LIMB_MASK;
        l4 = t4 - quotient * P4 + (sum >> LIMB_BITS);
    }

    /** Converts a number from 0 to p - 1. */
    static Fp of(BigInteger number) {
        return limbs(number).times(RADIX_SQUARED);
    }

    private static Fp limbs(BigInteger number) {
        return new Fp(limb(number, 0), limb(number, 1), limb(number, 2), limb(number, 3), limb(number, 4));
    }

    private static long limb(BigInteger number, int index) {
        return number.shiftRight(index * LIMB_BITS).longValue() & LIMB_MASK;
    }

    /** Returns the number from 0 to p - 1. */
    BigInteger value() {
        Fp plain = times(PLAIN_ONE);
        BigInteger number = BigInteger.ZERO;
        for (long limb : new long[] {plain.l4, plain.l3, plain.l2, plain.l1, plain.l0}) {
            number = number.shiftLeft(LIMB_BITS).add(BigInteger.valueOf(limb));
        }
        return number.signum() < 0 ? number.add(Bn254.MODULUS) : number;
    }

    @Override
    public Fp combine(int mine, Fp other, int theirs) {
        return new Fp(
                mine * l0 + theirs * other.l0,
                mine * l1 + theirs * other.l1,
                mine * l2 + theirs * other.l2,
                mine * l3 + theirs * other.l3,
                mine * l4 + theirs * other.l4);
    }

    @Override
    public Fp scaled(int factor) {
        return combine(factor, this, 0);
    }

    @Override
    public Fp times(Fp other) {
        return new ProductSum().add(this, other).reduce();
    }

    @Override
    public Fp squared() {
        return times(this);
    }

    @Override
    public Fp inverse() {
        return of(value().modInverse(Bn254.MODULUS));
    }

    @Override
    public boolean isZero() {
        return (l0 | l1 | l2 | l3 | l4) == 0;
    }

    /** Returns a square root if there is one. One exponentiation finds it, because p is 3 modulo 4. */
    Optional<Fp> squareRoot() {
        Fp root = of(value().modPow(ROOT_EXPONENT, Bn254.MODULUS));
        return root.squared().minus(this).isZero() ? Optional.of(root) : Optional.empty();
    }

    /** Tells whether this number is larger than its negative, when both are taken from 0 to p - 1. */
    boolean isLarger() {
        return value().shiftLeft(1).compareTo(Bn254.MODULUS) > 0;
    }
}
