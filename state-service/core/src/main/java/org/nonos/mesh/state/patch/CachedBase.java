package org.nonos.mesh.state.patch;

import java.io.IOException;
import java.util.Arrays;

/** Compares bytes with the base through a direct-mapped cache of at most 4 MiB. */
final class CachedBase {

    private static final int PAGE_BYTES = 8 << 10;
    private static final int MAX_PAGES = 512;

    private final RandomBytes base;
    private final long length;
    private final byte[] cache;
    private final long[] cachedPages = new long[MAX_PAGES];

    CachedBase(RandomBytes base) {
        this.base = base;
        length = base.length();
        cache = new byte[(int) Math.min(length, MAX_PAGES * PAGE_BYTES)];
        Arrays.fill(cachedPages, -1);
    }

    long length() {
        return length;
    }

    boolean contains(long offset) {
        return offset >= 0 && offset < length;
    }

    byte at(long offset) throws IOException {
        return cache[locate(offset)];
    }

    /** Returns false also for an offset outside the base. */
    boolean has(long offset, byte value) throws IOException {
        return contains(offset) && at(offset) == value;
    }

    /** Returns how many leading bytes of the range equal the base at {@code offset}, which may lie outside it. */
    int commonPrefix(long offset, byte[] bytes, int from, int to) throws IOException {
        int equal = 0;
        while (from + equal < to && contains(offset + equal)) {
            int at = locate(offset + equal);
            int step = (int) Math.min(Math.min(to - from, length - offset) - equal, PAGE_BYTES - at % PAGE_BYTES);
            int mismatch = Arrays.mismatch(cache, at, at + step, bytes, from + equal, from + equal + step);
            if (mismatch >= 0) {
                return equal + mismatch;
            }
            equal += step;
        }
        return equal;
    }

    private int locate(long offset) throws IOException {
        long page = offset & -PAGE_BYTES;
        int at = (int) offset & (MAX_PAGES * PAGE_BYTES - 1);
        if (cachedPages[at / PAGE_BYTES] != page) {
            load(page, at / PAGE_BYTES);
        }
        return at;
    }

    private void load(long page, int slot) throws IOException {
        base.read(page, cache, slot * PAGE_BYTES, (int) Math.min(PAGE_BYTES, length - page));
        cachedPages[slot] = page;
    }
}
