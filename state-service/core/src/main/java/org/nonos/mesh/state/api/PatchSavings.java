package org.nonos.mesh.state.api;

import org.nonos.mesh.protocol.capsule.ShardLayout;

/** Decides which patches a publisher keeps (docs/spec/releases.md). */
public final class PatchSavings {
    /** A capsule of this length arrives in one round trip anyway. */
    private static final long TINY_BYTES = 2L * ShardLayout.CHUNK_BYTES;

    /** A patch must save at least one byte in this many. */
    private static final int MIN_SAVING_DIVISOR = 16;

    private PatchSavings() {}

    /** Returns what a follower downloads for a capsule, including the padding. */
    public static long paddedBytes(ShardLayout layout) {
        return TransferShape.of(layout, FetchOptions.Profile.FRUGAL).answers() * TransferShape.ANSWER_BYTES;
    }

    /** Returns the length of the longest patch that is worth keeping for this target, or 0 if none is. */
    public static long maxPatchBytes(ShardLayout target) {
        long cheaper = 0;
        long tooLong = target.length() <= TINY_BYTES ? 0 : clearlyLess(target.length()) + 1;
        while (tooLong - cheaper > 1) {
            long middle = (cheaper + tooLong) / 2;
            if (paddedBytes(new ShardLayout(middle, target.coding())) < paddedBytes(target)) {
                cheaper = middle;
            } else {
                tooLong = middle;
            }
        }
        return cheaper;
    }

    /** Returns whether the first length saves a worthwhile part of the second. */
    public static boolean saves(long bytes, long insteadOfBytes) {
        return bytes <= clearlyLess(insteadOfBytes);
    }

    private static long clearlyLess(long bytes) {
        return bytes - Math.ceilDiv(bytes, MIN_SAVING_DIVISOR);
    }
}
