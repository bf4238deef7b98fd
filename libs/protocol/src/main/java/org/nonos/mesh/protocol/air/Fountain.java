package org.nonos.mesh.protocol.air;

import java.util.BitSet;

/**
 * A systematic random linear fountain over GF(2) (D. MacKay, "Fountain codes", 2005, §3). Symbol i below k is the object's
 * i-th piece; every later one is the sum of the pieces that SplitMix64 picks. Any k + e symbols give the object, except with a
 * chance below 2^-e.
 */
public final class Fountain {

    private static final long GAMMA = 0x9e3779b97f4a7c15L;

    private final ObjectHead head;
    private final byte[] object;

    /** Keeps the array, which must not change. */
    public Fountain(ObjectHead head, byte[] object) {
        this.head = head;
        this.object = object;
    }

    public ObjectHead head() {
        return head;
    }

    public byte[] symbol(int number) {
        byte[] sum = new byte[head.symbolBytes()];
        BitSet.valueOf(row(head, number)).stream().forEach(piece -> {
            int from = piece * sum.length;
            int count = Math.min(sum.length, object.length - from);
            for (int i = 0; i < count; i++) {
                sum[i] ^= object[from + i];
            }
        });
        return sum;
    }

    /** Which pieces a symbol sums: piece n is bit n mod 64 of word n / 64. */
    static long[] row(ObjectHead head, int number) {
        int pieces = head.symbols();
        long[] row = new long[Math.ceilDiv(pieces, Long.SIZE)];
        if (number < pieces) {
            row[number / Long.SIZE] = 1L << number;
            return row;
        }
        long state = head.id() ^ mix(number);
        for (int word = 0; word < row.length; word++) {
            state += GAMMA;
            row[word] = mix(state);
        }
        row[row.length - 1] &= -1L >>> -pieces;
        return row;
    }

    private static long mix(long value) {
        long z = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }
}
