package org.nonos.mesh.state.patch;

import java.io.IOException;
import java.util.SplittableRandom;

/**
 * Remembers the base's anchors in a table of at most 32 MiB. An anchor is a position at which a rolling gear hash is
 * small, so equal content has the same anchors wherever it lies. A longer base has sparser anchors.
 */
final class BaseIndex {

    /** A hash has at most this many candidates, which keeps the search linear on repetitive content. */
    static final int BUCKET_SLOTS = 4;

    private static final int MAX_SLOTS = 1 << 22;

    private static final int OFFSET_BITS = 40;
    private static final long OFFSET_MASK = (1L << OFFSET_BITS) - 1;
    private static final long[] GEAR = new SplittableRandom(1).longs(256).toArray();

    /** A slot holds 24 bits of the hash above the offset, or zero if it is free. */
    private final long[] slots;

    private final int spacingBytes;
    private final long anchorLimit;
    private final int shiftBits;

    private BaseIndex(long baseBytes, int minSpacingBytes) {
        spacingBytes = (int) Math.max(minSpacingBytes, baseBytes / (MAX_SLOTS * 3 / 4));
        anchorLimit = Long.MAX_VALUE / spacingBytes;
        // Short strings recur too often in a long base to tell its places apart.
        shiftBits = spacingBytes <= 32 ? 4 : 1;
        slots = new long[Math.clamp(Long.highestOneBit(baseBytes / spacingBytes * 3), BUCKET_SLOTS, MAX_SLOTS)];
    }

    /** Reads the base once, and calls {@code heartbeat} after every few megabytes. */
    static BaseIndex of(RandomBytes base, int minSpacingBytes, Runnable heartbeat) throws IOException {
        long length = base.length();
        BaseIndex index = new BaseIndex(length, minSpacingBytes);
        byte[] buffer = new byte[(int) Math.min(length, PatchFormat.IO_BYTES)];
        long hash = 0;
        for (long offset = 0; offset < length; offset += buffer.length) {
            int count = (int) Math.min(buffer.length, length - offset);
            base.read(offset, buffer, 0, count);
            hash = index.addAnchors(hash, buffer, count, offset);
            if (offset % PatchFormat.WINDOW_BYTES == 0) {
                heartbeat.run();
            }
        }
        return index;
    }

    private long addAnchors(long previousHash, byte[] bytes, int count, long offset) {
        long hash = previousHash;
        for (int i = 0; i < count; i++) {
            hash = roll(hash, bytes[i]);
            if (isAnchor(hash)) {
                add(hash, offset + i);
            }
        }
        return hash;
    }

    private void add(long hash, long offset) {
        int first = bucket(hash);
        for (int slot = first; slot < first + BUCKET_SLOTS; slot++) {
            if (slots[slot] == 0) {
                slots[slot] = tag(hash) | offset;
                return;
            }
        }
    }

    /** Returns the mean distance between anchors. */
    int spacingBytes() {
        return spacingBytes;
    }

    /** Returns on how many of the latest bytes the hash depends. */
    int contextBytes() {
        return Long.SIZE / shiftBits;
    }

    long roll(long hash, byte next) {
        return (hash << shiftBits) + GEAR[next & 0xff];
    }

    boolean isAnchor(long hash) {
        return hash >>> 1 < anchorLimit;
    }

    /** Returns an offset at which the base probably has this hash, or -1 if that slot of the bucket holds none. */
    long candidate(long hash, int slot) {
        long entry = slots[bucket(hash) + slot];
        return entry != 0 && (entry & ~OFFSET_MASK) == tag(hash) ? entry & OFFSET_MASK : -1;
    }

    private int bucket(long hash) {
        return (int) (hash * 0x9e3779b97f4a7c15L >>> OFFSET_BITS) & (slots.length - BUCKET_SLOTS);
    }

    private static long tag(long hash) {
        return hash * 0xbf58476d1ce4e5b9L & ~OFFSET_MASK;
    }
}
