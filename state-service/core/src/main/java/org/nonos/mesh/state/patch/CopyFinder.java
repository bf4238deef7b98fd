package org.nonos.mesh.state.patch;

import java.io.IOException;

/**
 * Splits one window of the target into copies and literals.
 *
 * <p>It finds exact matches, and widens them as long as most bytes agree, as bsdiff does. Recompiled code differs mainly
 * in scattered addresses, which then become corrections within one long copy. An <i>alignment</i> is the number that
 * turns a position in the window into an offset in the base.
 */
final class CopyFinder {

    /** Another alignment must save this many differing bytes, because its instruction has a cost too. */
    private static final int MIN_GAIN_BYTES = 12;

    /** Candidates are compared over at most this distance in each direction, which bounds the work for a position. */
    private static final int COMPARED_BYTES = 256;

    /** Widening stops once differing bytes outnumber agreeing ones by this many. */
    private static final int MAX_DEFICIT_BYTES = 64;

    /** Further than this from the last match, its alignment is tried only at multiples of this distance. */
    private static final int RETRY_BYTES = 128;

    private final BaseIndex index;
    private final CachedBase base;
    private final byte[] window;
    private final int length;
    private final WindowSections sections;

    // These fields describe the latest copy, which may still grow.
    private int copyStart;
    private int copyEnd;
    private long alignment;

    CopyFinder(BaseIndex index, CachedBase base, byte[] window, int length, WindowSections sections) {
        this.index = index;
        this.base = base;
        this.window = window;
        this.length = length;
        this.sections = sections;
    }

    /** Reports every copy to the sections, and returns the alignment of the last one. */
    long run(long firstAlignment) throws IOException {
        alignment = firstAlignment;
        boolean found = base.contains(0);
        while (found) {
            found = findNextMatch();
        }
        copyEnd += widen(copyEnd, 1, length - copyEnd, alignment);
        finishCopy();
        return alignment;
    }

    private boolean findNextMatch() throws IOException {
        long hash = 0;
        for (int at = Math.max(0, copyEnd - index.contextBytes()); at < copyEnd; at++) {
            hash = index.roll(hash, window[at]);
        }
        for (int at = copyEnd; at < length; at++) {
            hash = index.roll(hash, window[at]);
            if (index.isAnchor(hash) && tryCandidates(at, hash)) {
                return true;
            }
            if ((at - copyEnd < RETRY_BYTES || at % RETRY_BYTES == 0) && trySameAlignment(at)) {
                return true;
            }
        }
        return false;
    }

    private boolean trySameAlignment(int at) throws IOException {
        int equal = base.commonPrefix(at + alignment, window, at, length);
        if (equal < PatchFormat.MIN_COPY_BYTES) {
            return false;
        }
        addMatch(at, at + equal, alignment);
        return true;
    }

    private boolean tryCandidates(int at, long hash) throws IOException {
        long best = alignment;
        int bestGain = MIN_GAIN_BYTES - 1;
        for (int slot = 0; slot < BaseIndex.BUCKET_SLOTS; slot++) {
            long offset = index.candidate(hash, slot);
            if (offset - at == alignment && trySameAlignment(at)) {
                return true;
            }
            int gain = base.has(offset, window[at]) ? gain(at, offset - at) : 0;
            if (gain > bestGain) {
                best = offset - at;
                bestGain = gain;
            }
        }
        if (best == alignment) {
            return false;
        }
        addMatch(at, at + base.commonPrefix(at + best, window, at, length), best);
        return true;
    }

    /** Counts the bytes of the candidate's exact match that the present alignment gets wrong. */
    private int gain(int at, long candidate) throws IOException {
        int to = at + base.commonPrefix(at + candidate, window, at, Math.min(length, at + COMPARED_BYTES));
        int from = at;
        while (from > Math.max(copyEnd, at - COMPARED_BYTES) && base.has(from - 1 + candidate, window[from - 1])) {
            from--;
        }
        return differing(from, to);
    }

    private int differing(int from, int to) throws IOException {
        int count = 0;
        for (int at = from; at < to; at++) {
            count += base.has(at + alignment, window[at]) ? 0 : 1;
        }
        return count;
    }

    private void addMatch(int from, int to, long next) throws IOException {
        int start = from - widen(from - 1, -1, from - copyEnd, next);
        copyEnd += widen(copyEnd, 1, start - copyEnd, alignment);
        boolean joins = next == alignment && copyEnd > copyStart && start - copyEnd <= PatchFormat.MIN_COPY_BYTES;
        if (!joins) {
            finishCopy();
            copyStart = start;
            alignment = next;
        }
        copyEnd = to;
    }

    /** Returns the distance from {@code first} at which agreeing bytes lead differing ones by the most. */
    private int widen(int first, int direction, int maxBytes, long aligned) throws IOException {
        int best = 0;
        int deficit = 0;
        for (int i = 0; i < maxBytes && deficit < MAX_DEFICIT_BYTES; i++) {
            int at = first + i * direction;
            if (!base.contains(at + aligned)) {
                break;
            }
            deficit += base.at(at + aligned) == window[at] ? -1 : 1;
            if (deficit < 0) {
                best = i + 1;
                deficit = 0;
            }
        }
        return best;
    }

    private void finishCopy() throws IOException {
        if (copyEnd - copyStart >= PatchFormat.MIN_COPY_BYTES) {
            sections.addCopy(copyStart, copyEnd, alignment);
        }
    }
}
