package org.nonos.mesh.state.sketch;

import java.util.function.LongConsumer;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Some cells of the endless sketch of a set of 64-bit elements. Each cell holds the exclusive or of its elements and of their
 * checksums, and how many they are modulo 256. The sketch of one set put upon that of another holds what is in one of them
 * alone; {@link SketchDecoder} takes it apart. Not safe for use by several threads.
 */
public final class Sketch {

    private static final int CELL_BYTES = 13;

    private final int first;
    private final long[] sums;
    private final int[] checksums;
    private final byte[] counts;

    /**
     * Of nothing.
     *
     * @param first number of the first cell
     * @param cells how many there are
     */
    public Sketch(int first, int cells) {
        this.first = first;
        this.sums = new long[cells];
        this.checksums = new int[cells];
        this.counts = new byte[cells];
    }

    /** The elements of a set, one after the other. */
    public interface Elements {
        /** Passes each element on once. */
        void forEach(LongConsumer element);
    }

    /** The same cells of a set's sketch. Costs some 2·ln(cells) steps an element. */
    public static Sketch of(SketchKey key, int first, int cells, Elements elements) {
        Sketch sketch = new Sketch(first, cells);
        CellSequence sequence = new CellSequence(0);
        elements.forEach(element -> sketch.put(element, key.hash(element), sequence));
        return sketch;
    }

    static int checksum(long hash) {
        return (int) CellSequence.mix(hash);
    }

    private void put(long element, long hash, CellSequence sequence) {
        int checksum = checksum(hash);
        int end = first + sums.length;
        for (sequence.start(hash); sequence.cell() < end; sequence.advance()) {
            int index = sequence.cell() - first;
            if (index >= 0) {
                sums[index] ^= element;
                checksums[index] ^= checksum;
                counts[index]++;
            }
        }
    }

    /** Appends {@code first u32 | cells u16}, then each cell: {@code sum 8 | checksum 4 | count 1}. */
    public void write(ByteWriter writer) {
        writer.u32(first).u16(sums.length);
        for (int i = 0; i < sums.length; i++) {
            writer.i64(sums[i]).u32(checksums[i] & 0xffff_ffffL).u8(counts[i] & 0xff);
        }
    }

    /** The same from bytes of unknown origin, with 1 to {@code most} cells. */
    public static Sketch read(ByteReader reader, int most) {
        long first = reader.u32();
        int cells = reader.u16();
        if (!reader.failed() && (first > Integer.MAX_VALUE || cells < 1 || cells > most)) {
            reader.fail("bad-count", cells + " cells, allowed are 1 to " + most);
        }
        if (!reader.failed() && reader.remaining() < CELL_BYTES * cells) {
            reader.fail("truncated", "fewer bytes than " + Plurals.count(cells, "cell takes", "cells take"));
        }
        Sketch sketch = new Sketch((int) first, reader.failed() ? 0 : cells);
        for (int i = 0; i < sketch.cells() && !reader.failed(); i++) {
            sketch.set(i, reader.i64(), (int) reader.u32(), reader.u8());
        }
        return sketch;
    }

    void set(int index, long sum, int checksum, int count) {
        sums[index] = sum;
        checksums[index] = checksum;
        counts[index] = (byte) count;
    }

    /** Number of the first cell. */
    public int first() {
        return first;
    }

    /** How many cells there are. */
    public int cells() {
        return sums.length;
    }

    /** Exclusive or of the elements in a cell. */
    long sum(int index) {
        return sums[index];
    }

    /** Exclusive or of their checksums. */
    int checksum(int index) {
        return checksums[index];
    }

    /** How many there are, modulo 256; -128 to 127. */
    int count(int index) {
        return counts[index];
    }
}
