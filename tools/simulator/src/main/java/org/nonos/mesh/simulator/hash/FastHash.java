package org.nonos.mesh.simulator.hash;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * 64 bits of any bytes, at a few bytes a nanosecond. Different bytes have different hashes unless somebody looks for a
 * pair, and in a simulation nobody does.
 */
public final class FastHash {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** The odd constants of splitmix64 (Steele, Lea, Flood 2014). */
    private static final long FIRST = 0xbf58476d1ce4e5b9L;

    private static final long SECOND = 0x94d049bb133111ebL;

    private FastHash() {}

    public static long of(long seed, byte[] bytes) {
        return of(seed, bytes, 0, bytes.length);
    }

    public static long of(long seed, byte[] bytes, int from, int to) {
        long hash = mixed(seed + to - from);
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) {
            hash = absorb(hash, read(bytes, at));
        }
        for (; at < to; at++) {
            hash = absorb(hash, bytes[at]);
        }
        return mixed(hash);
    }

    /** Hashes cells and shards in four independent lanes, which the processor computes side by side. */
    public static long ofBlock(long seed, byte[] bytes, int from, int to) {
        long first = seed;
        long second = seed;
        long third = seed;
        long fourth = seed;
        int at = from;
        for (; at <= to - 4 * Long.BYTES; at += 4 * Long.BYTES) {
            first = absorb(first, read(bytes, at));
            second = absorb(second, read(bytes, at + Long.BYTES));
            third = absorb(third, read(bytes, at + 2 * Long.BYTES));
            fourth = absorb(fourth, read(bytes, at + 3 * Long.BYTES));
        }
        return of(absorb(absorb(absorb(absorb(to - from, first), second), third), fourth), bytes, at, to);
    }

    private static long absorb(long hash, long word) {
        long product = (hash ^ word) * FIRST;
        return product ^ product >>> 32;
    }

    /** Splitmix64's finisher. */
    public static long mixed(long value) {
        long hash = (value ^ value >>> 30) * FIRST;
        hash = (hash ^ hash >>> 27) * SECOND;
        return hash ^ hash >>> 31;
    }

    /** Fills the range, whose length is a multiple of eight, with what follows from the seed. */
    public static void fill(long seed, byte[] target, int from, int to) {
        long next = seed;
        for (int at = from; at < to; at += Long.BYTES) {
            next = mixed(next + SECOND);
            LONGS.set(target, at, next);
        }
    }

    public static long read(byte[] bytes, int at) {
        return (long) LONGS.get(bytes, at);
    }

    public static void write(long value, byte[] bytes, int at) {
        LONGS.set(bytes, at, value);
    }
}
