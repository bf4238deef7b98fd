package org.nonos.mesh.protocol.air;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gaussian elimination as the symbols of a {@link Fountain} arrive, in any order. Holds {@link #rowBytes} for each useful one. */
public final class FountainDecoder {

    private final ObjectHead head;
    private final int rowWords;
    private final int dataWords;

    /** By its lowest piece: which pieces a sum holds, and behind them its value. */
    private final long[] @Nullable [] pivots;

    private int rank;

    public FountainDecoder(ObjectHead head) {
        this.head = head;
        this.rowWords = Math.ceilDiv(head.symbols(), Long.SIZE);
        this.dataWords = Math.ceilDiv(head.symbolBytes(), Long.BYTES);
        this.pivots = new long[head.symbols()][];
    }

    /** False when it follows from those before. */
    public boolean add(int number, byte[] symbol) {
        long[] row = Arrays.copyOf(Fountain.row(head, number), rowWords + dataWords);
        ByteBuffer.wrap(Arrays.copyOf(symbol, dataWords * Long.BYTES))
                .asLongBuffer()
                .get(row, rowWords, dataWords);
        for (int word = 0; word < rowWords; word++) {
            while (row[word] != 0) {
                int piece = word * Long.SIZE + Long.numberOfTrailingZeros(row[word]);
                long[] pivot = pivots[piece];
                if (pivot == null) {
                    pivots[piece] = row;
                    rank++;
                    return true;
                }
                addTo(row, pivot, word);
            }
        }
        return false;
    }

    /** How many of the symbols were useful. */
    public int rank() {
        return rank;
    }

    public boolean isComplete() {
        return rank == pivots.length;
    }

    public int rowBytes() {
        return (rowWords + dataWords) * Long.BYTES;
    }

    /** What the symbols add up to, once it is complete; {@link ObjectHead#names} says whether that is the object. */
    public byte[] solve() {
        byte[] object = new byte[head.length()];
        ByteBuffer value = ByteBuffer.allocate(dataWords * Long.BYTES);
        for (int piece = pivots.length - 1; piece >= 0; piece--) {
            long[] row = Objects.requireNonNull(pivots[piece], "not complete");
            row[piece / Long.SIZE] &= ~(1L << piece);
            for (int word = piece / Long.SIZE; word < rowWords; word++) {
                for (; row[word] != 0; row[word] &= row[word] - 1) {
                    int later = word * Long.SIZE + Long.numberOfTrailingZeros(row[word]);
                    addTo(row, Objects.requireNonNull(pivots[later]), rowWords);
                }
            }
            row[piece / Long.SIZE] = 1L << piece;
            value.asLongBuffer().put(row, rowWords, dataWords);
            int from = piece * head.symbolBytes();
            value.get(0, object, from, Math.min(head.symbolBytes(), object.length - from));
        }
        return object;
    }

    private static void addTo(long[] row, long[] other, int fromWord) {
        for (int i = fromWord; i < row.length; i++) {
            row[i] ^= other[i];
        }
    }
}
