package org.nonos.mesh.proof.bls;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.stream.Stream;

/**
 * Fixed points, prepared once for sums over them. Up to {@link #MAX_MULTIPLIED_POINTS} come with multiples of theirs, which
 * make a sum up to twice as fast; for more of them a table that is no faster than none would not fit the caches. It lies
 * in native memory, at most {@link #MAX_BYTES}, until the table is collected. Threads may share one.
 *
 * <p>Sums take time that depends on the factors: for public numbers only.
 */
public final class G1Table {

    public static final int MAX_POINTS = 4_096;

    /** About what the second-level caches of today's processors hold; larger windows gain nothing beyond it. */
    public static final long MAX_BYTES = 4 << 20;

    /** 1,024 points with 4 MB of multiples took 12.1 ms, without 10.9 ms. */
    static final int MAX_MULTIPLIED_POINTS = 512;

    private static final long WITHOUT_MULTIPLES = 0;
    private static final long WIDEST_WINDOW_BITS = 8;
    private static final long NARROWEST_WINDOW_BITS = 2;

    private static final MethodHandle TABLE_BYTES =
            Blst.bind("blst_p1s_mult_wbits_precompute_sizeof", FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG));
    private static final MethodHandle PRECOMPUTE =
            Blst.action("blst_p1s_mult_wbits_precompute", ADDRESS, JAVA_LONG, ADDRESS, JAVA_LONG);
    private static final MethodHandle SCRATCH_BYTES =
            Blst.bind("blst_p1s_mult_wbits_scratch_sizeof", FunctionDescriptor.of(JAVA_LONG, JAVA_LONG));
    private static final MethodHandle SUM =
            Blst.action("blst_p1s_mult_wbits", ADDRESS, ADDRESS, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG, ADDRESS);

    /** A pair's factors are cut into so many pieces. */
    private static final int PAIR_PIECES = 8;

    private static final long PAIR_WINDOW_BITS = 6;
    private static final int PIECE_BITS = Byte.SIZE * Blst.SCALAR_BYTES / PAIR_PIECES;

    private final int count;
    private final int pieces;
    private final long windowBits;
    private final MemorySegment multiples;

    private G1Table(int count, int pieces, long windowBits, MemorySegment multiples) {
        this.pieces = pieces;
        this.count = count;
        this.windowBits = windowBits;
        this.multiples = multiples;
    }

    /** @param points 1 to {@link #MAX_POINTS}, none of them the identity */
    public static G1Table of(List<G1Point> points) {
        int count = points.size();
        if (count < 1 || count > MAX_POINTS || points.stream().anyMatch(G1Point::isIdentity)) {
            throw new IllegalArgumentException("takes 1 to 4096 points other than the identity, got " + count);
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment affine = BlstGroup.G1.affine(
                    arena, points.stream().map(G1Point::jacobian).toList());
            if (count > MAX_MULTIPLIED_POINTS) {
                MemorySegment kept = Blst.allocate(Arena.ofAuto(), affine.byteSize());
                return new G1Table(
                        count, 1, WITHOUT_MULTIPLES, kept.copyFrom(affine).asReadOnly());
            }
            long windowBits = windowBits(count);
            return new G1Table(count, 1, windowBits, multiples(arena, affine, windowBits, count));
        } catch (Throwable failure) {
            throw Blst.failed(failure);
        }
    }

    /**
     * Prepares two points, neither of them the identity, in 48 KiB. Doublings would dominate so short a sum. The table therefore has each
     * point times 2^0, 2^32 and so on, and a factor's little-endian bytes are read as eight short factors.
     */
    public static G1Table ofPair(G1Point first, G1Point second) {
        if (first.isIdentity() || second.isIdentity()) {
            throw new IllegalArgumentException("takes points other than the identity");
        }
        Scalar shift = Scalar.ONE.plus(Scalar.ONE).power(PIECE_BITS);
        List<byte[]> shifted = Stream.of(first, second)
                .flatMap(point ->
                        Stream.iterate(point, lower -> lower.timesShort(shift)).limit(PAIR_PIECES))
                .map(G1Point::jacobian)
                .toList();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment affine = BlstGroup.G1.affine(arena, shifted);
            return new G1Table(
                    2, PAIR_PIECES, PAIR_WINDOW_BITS, multiples(arena, affine, PAIR_WINDOW_BITS, shifted.size()));
        } catch (Throwable failure) {
            throw Blst.failed(failure);
        }
    }

    private static MemorySegment multiples(Arena arena, MemorySegment affine, long windowBits, long points)
            throws Throwable {
        MemorySegment multiples = Blst.allocate(Arena.ofAuto(), bytes(windowBits, points));
        PRECOMPUTE.invokeExact(multiples, windowBits, Blst.contiguous(arena, affine), points);
        return multiples.asReadOnly();
    }

    /** Σ factor · point; one factor for each point, in order. */
    public G1Point sumOfProducts(List<Scalar> factors) {
        if (factors.size() != count) {
            throw new IllegalArgumentException(count + " points and " + factors.size() + " factors");
        }
        try (Arena arena = Arena.ofConfined()) {
            if (windowBits == WITHOUT_MULTIPLES) {
                return G1Point.of(BlstGroup.G1.sum(arena, multiples, factors));
            }
            MemorySegment out = Blst.allocate(arena, BlstGroup.G1.jacobianBytes);
            long points = (long) count * pieces;
            long factorBits = pieces == 1 ? Blst.SCALAR_BITS : PIECE_BITS;
            MemorySegment scratch = Blst.allocate(arena, (long) SCRATCH_BYTES.invokeExact(points));
            SUM.invokeExact(
                    out,
                    multiples,
                    windowBits,
                    points,
                    Blst.contiguous(arena, Blst.copyIn(arena, factors)),
                    factorBits,
                    scratch);
            return G1Point.of(Blst.copyOut(out));
        } catch (Throwable failure) {
            throw Blst.failed(failure);
        }
    }

    long bytes() {
        return multiples.byteSize();
    }

    private static long windowBits(int count) throws Throwable {
        long windowBits = WIDEST_WINDOW_BITS;
        while (windowBits > NARROWEST_WINDOW_BITS && bytes(windowBits, count) > MAX_BYTES) {
            windowBits--;
        }
        return windowBits;
    }

    private static long bytes(long windowBits, long count) throws Throwable {
        return (long) TABLE_BYTES.invokeExact(windowBits, count);
    }
}
