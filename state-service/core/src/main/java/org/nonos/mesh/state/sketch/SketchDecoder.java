package org.nonos.mesh.state.sketch;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds what is in one of two sets alone, from their sketches under one key. Whatever a hostile sketch holds, the work is
 * bounded: it gives at most as many elements as it has cells. Not safe for use by several threads.
 */
public final class SketchDecoder {

    /** Cells before this one hold too much of a set to say how much differs. */
    private static final int FIRST_TO_COUNT = 16;

    private final SketchKey key;
    private long[] sums = {};
    private int[] checksums = {};
    private byte[] counts = {};

    public SketchDecoder(SketchKey key) {
        this.key = key;
    }

    /** Under which both sketches are made. */
    public SketchKey key() {
        return key;
    }

    /** How many cells are here. */
    public int cells() {
        return sums.length;
    }

    /** Adds the next cells of both sketches; {@code theirs} and {@code ours} are of the same cells, and begin at {@link #cells}. */
    public void add(Sketch theirs, Sketch ours) {
        int before = sums.length;
        if (theirs.first() != before || ours.first() != before || theirs.cells() != ours.cells()) {
            throw new IllegalArgumentException("not the next cells");
        }
        sums = Arrays.copyOf(sums, before + theirs.cells());
        checksums = Arrays.copyOf(checksums, sums.length);
        counts = Arrays.copyOf(counts, sums.length);
        for (int i = 0; i < theirs.cells(); i++) {
            sums[before + i] = theirs.sum(i) ^ ours.sum(i);
            checksums[before + i] = theirs.checksum(i) ^ ours.checksum(i);
            counts[before + i] = (byte) (theirs.count(i) - ours.count(i));
        }
    }

    /** What differs, on either side; empty while there are too few cells, or where they are of no two sets. */
    public Optional<Set<Long>> decode() {
        long[] left = sums.clone();
        int[] checks = checksums.clone();
        Deque<Integer> changed = new ArrayDeque<>();
        Set<Long> found = new HashSet<>();
        CellSequence sequence = new CellSequence(0);
        for (int start = 0; start < left.length; start++) {
            changed.push(start);
            while (!changed.isEmpty()) {
                int cell = changed.pop();
                long element = left[cell];
                long hash = key.hash(element);
                int checksum = Sketch.checksum(hash);
                if (element == 0 || checksum != checks[cell]) {
                    continue;
                }
                if (found.size() >= left.length || !found.add(element)) {
                    return Optional.empty();
                }
                for (sequence.start(hash); sequence.cell() < left.length; sequence.advance()) {
                    int other = sequence.cell();
                    left[other] ^= element;
                    checks[other] ^= checksum;
                    // Later cells are looked at in their turn.
                    if (other < start) {
                        changed.push(other);
                    }
                }
            }
        }
        return left.length > 0 && left[0] == 0 && checks[0] == 0 ? Optional.of(found) : Optional.empty();
    }

    /**
     * About how much differs, when it is too much to decode. An element is in cell i with probability p, so the d elements
     * that differ make the cell's count stray from its mean by a variance of d·p·(1-p), whichever side they are on; with 240
     * cells the mean of that is right to within a tenth. Beyond some 10,000 it says only that it is much.
     *
     * @param surplus how many elements they have more than we
     */
    public long estimate(long surplus) {
        double total = 0;
        for (int i = FIRST_TO_COUNT; i < counts.length; i++) {
            double probability = 1 / (1 + i / 2.0);
            byte strayed = (byte) (counts[i] - Math.round(surplus * probability));
            total += strayed * strayed / (probability * (1 - probability));
        }
        return Math.max(Math.abs(surplus), Math.round(total / Math.max(1, counts.length - FIRST_TO_COUNT)));
    }
}
