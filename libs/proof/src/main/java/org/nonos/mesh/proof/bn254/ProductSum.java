package org.nonos.mesh.proof.bn254;

/**
 * A sum of up to 64 products of field elements, which is reduced once at its end instead of once for each product. It
 * has ten signed columns that are 52 bits apart. A product adds less than 2^56 to a column, so no column overflows.
 *
 * <p>The loops are written out because nearly all the time of a verification is spent here.
 *
 * <p>Source: P. Montgomery, "Modular Multiplication Without Trial Division", 1985.
 */
final class ProductSum {

    /** The factors are shifted by this many bits in total, so that the machine splits their product at bit 52. */
    private static final int SHIFT = Long.SIZE - Fp.LIMB_BITS;

    private static final int HALF_SHIFT = SHIFT / 2;

    /** This is -1 / p modulo 2^52, shifted. */
    private static final long NEGATED_INVERSE = 0x20782e4866389L << SHIFT;

    private long c0;
    private long c1;
    private long c2;
    private long c3;
    private long c4;
    private long c5;
    private long c6;
    private long c7;
    private long c8;
    private long c9;

    /** Adds the product of two elements. */
    ProductSum add(Fp a, Fp b) {
        return add(a, Fp.ZERO, b, Fp.ZERO);
    }

    /** Adds (a + x) * (b + y), which counts as four products. */
    ProductSum add(Fp a, Fp x, Fp b, Fp y) {
        long a0 = (a.l0 + x.l0) << HALF_SHIFT;
        long a1 = (a.l1 + x.l1) << HALF_SHIFT;
        long a2 = (a.l2 + x.l2) << HALF_SHIFT;
        long a3 = (a.l3 + x.l3) << HALF_SHIFT;
        long a4 = (a.l4 + x.l4) << HALF_SHIFT;
        long b0 = (b.l0 + y.l0) << HALF_SHIFT;
        long b1 = (b.l1 + y.l1) << HALF_SHIFT;
        long b2 = (b.l2 + y.l2) << HALF_SHIFT;
        long b3 = (b.l3 + y.l3) << HALF_SHIFT;
        long b4 = (b.l4 + y.l4) << HALF_SHIFT;
        c0 += low(a0, b0);
        c1 += low(a0, b1) + low(a1, b0) + high(a0, b0);
        c2 += low(a0, b2) + low(a1, b1) + low(a2, b0) + high(a0, b1) + high(a1, b0);
        c3 += low(a0, b3) + low(a1, b2) + low(a2, b1) + low(a3, b0) + high(a0, b2) + high(a1, b1) + high(a2, b0);
        c4 += low(a0, b4)
                + low(a1, b3)
                + low(a2, b2)
                + low(a3, b1)
                + low(a4, b0)
                + high(a0, b3)
                + high(a1, b2)
                + high(a2, b1)
                + high(a3, b0);
        c5 += low(a1, b4)
                + low(a2, b3)
                + low(a3, b2)
                + low(a4, b1)
                + high(a0, b4)
                + high(a1, b3)
                + high(a2, b2)
                + high(a3, b1)
                + high(a4, b0);
        c6 += low(a2, b4) + low(a3, b3) + low(a4, b2) + high(a1, b4) + high(a2, b3) + high(a3, b2) + high(a4, b1);
        c7 += low(a3, b4) + low(a4, b3) + high(a2, b4) + high(a3, b3) + high(a4, b2);
        c8 += low(a4, b4) + high(a3, b4) + high(a4, b3);
        c9 += high(a4, b4);
        return this;
    }

    /** Adds one element, which counts as a product. */
    ProductSum add(Fp a) {
        c5 += a.l0;
        c6 += a.l1;
        c7 += a.l2;
        c8 += a.l3;
        c9 += a.l4;
        return this;
    }

    /** Subtracts another sum, whose products then count towards this sum's limit. */
    ProductSum subtract(ProductSum other) {
        c0 -= other.c0;
        c1 -= other.c1;
        c2 -= other.c2;
        c3 -= other.c3;
        c4 -= other.c4;
        c5 -= other.c5;
        c6 -= other.c6;
        c7 -= other.c7;
        c8 -= other.c8;
        c9 -= other.c9;
        return this;
    }

    /** Adds the multiple of p that clears the five low columns, and returns the five high ones. */
    Fp reduce() {
        long column = c0;
        long m0 = column * NEGATED_INVERSE;
        column = c1 + low(m0, Fp.P1) + high(m0, Fp.P0) + carry(column);
        long m1 = column * NEGATED_INVERSE;
        column = c2 + low(m0, Fp.P2) + low(m1, Fp.P1) + high(m0, Fp.P1) + high(m1, Fp.P0) + carry(column);
        long m2 = column * NEGATED_INVERSE;
        column = c3
                + low(m0, Fp.P3)
                + low(m1, Fp.P2)
                + low(m2, Fp.P1)
                + high(m0, Fp.P2)
                + high(m1, Fp.P1)
                + high(m2, Fp.P0)
                + carry(column);
        long m3 = column * NEGATED_INVERSE;
        column = c4
                + low(m0, Fp.P4)
                + low(m1, Fp.P3)
                + low(m2, Fp.P2)
                + low(m3, Fp.P1)
                + high(m0, Fp.P3)
                + high(m1, Fp.P2)
                + high(m2, Fp.P1)
                + high(m3, Fp.P0)
                + carry(column);
        long m4 = column * NEGATED_INVERSE;
        return new Fp(
                c5
                        + low(m1, Fp.P4)
                        + low(m2, Fp.P3)
                        + low(m3, Fp.P2)
                        + low(m4, Fp.P1)
                        + high(m0, Fp.P4)
                        + high(m1, Fp.P3)
                        + high(m2, Fp.P2)
                        + high(m3, Fp.P1)
                        + high(m4, Fp.P0)
                        + carry(column),
                c6
                        + low(m2, Fp.P4)
                        + low(m3, Fp.P3)
                        + low(m4, Fp.P2)
                        + high(m1, Fp.P4)
                        + high(m2, Fp.P3)
                        + high(m3, Fp.P2)
                        + high(m4, Fp.P1),
                c7 + low(m3, Fp.P4) + low(m4, Fp.P3) + high(m2, Fp.P4) + high(m3, Fp.P3) + high(m4, Fp.P2),
                c8 + low(m4, Fp.P4) + high(m3, Fp.P4) + high(m4, Fp.P3),
                c9 + high(m4, Fp.P4));
    }

    /** The multiple of p rounds a cleared column up to a multiple of 2^52, so its low product is never computed. */
    private static long carry(long column) {
        return (column + Fp.LIMB_MASK) >> Fp.LIMB_BITS;
    }

    private static long low(long a, long b) {
        return (a * b) >>> SHIFT;
    }

    private static long high(long a, long b) {
        return Math.multiplyHigh(a, b);
    }
}
