package org.nonos.mesh.state.reuse;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.MissingChunk;

/**
 * Searches a previous version for missing chunks, at any offset. The caller reads each block that {@link #next} names
 * and passes it to {@link #search}, so it can stop at any time.
 *
 * <p>A chunk is found only if its SHA-256 matches. Each checksum is tried once, so false checksums cause at most one
 * hash for each missing chunk, whatever the previous version holds.
 */
public final class ChunkFinder {

    private static final int WINDOW = ShardLayout.CHUNK_BYTES;
    private static final int BLOCK_BYTES = 32 * WINDOW;

    /** The filter has a bit for each value of so many leading bits of a checksum, and takes 128 KiB. */
    private static final int FILTER_BITS = 20;

    /** A capsule of up to this size is looked for in the whole previous version. */
    private static final long MAX_WHOLE_SEARCH_BYTES = 8L << 30;

    /** A larger one comes in batches, and each is looked for only this far around its own place. That keeps the cost linear. */
    private static final long MARGIN_BYTES = 1L << 30;

    private final Map<Long, List<MissingChunk>> byChecksum = new HashMap<>();
    private final BitSet filter = new BitSet(1 << FILTER_BITS);
    private final ShardLayout layout;
    private final long previousBytes;
    private final long end;
    private int shortChunkBytes;
    private long offset;
    private int hashes;

    /** A part of the previous version. */
    public record Block(long offset, int length) {}

    /** @param index the chunk's number in the new capsule */
    public record Found(int index, byte[] content) {}

    public ChunkFinder(ShardLayout layout, List<MissingChunk> missing, long previousBytes) {
        this.layout = layout;
        this.previousBytes = previousBytes;
        boolean whole = layout.length() <= MAX_WHOLE_SEARCH_BYTES;
        IntSummaryStatistics places =
                missing.stream().mapToInt(MissingChunk::index).summaryStatistics();
        this.offset = whole ? 0 : Math.max(0, (long) places.getMin() * WINDOW - MARGIN_BYTES);
        this.end = whole ? previousBytes : Math.min(previousBytes, (places.getMax() + 1L) * WINDOW + MARGIN_BYTES);
        for (MissingChunk chunk : missing) {
            byChecksum.computeIfAbsent(chunk.checksum(), _ -> new ArrayList<>()).add(chunk);
            filter.set(filterBit(chunk.checksum()));
            int length = layout.chunkLength(chunk.index());
            if (length < WINDOW && length <= previousBytes) {
                shortChunkBytes = length;
            }
        }
    }

    /** Empty when the search is over. A short last chunk is looked for first, and only at the previous version's end. */
    public Optional<Block> next() {
        if (shortChunkBytes > 0) {
            return Optional.of(new Block(previousBytes - shortChunkBytes, shortChunkBytes));
        }
        return byChecksum.isEmpty() || end - offset < WINDOW
                ? Optional.empty()
                : Optional.of(new Block(offset, (int) Math.min(BLOCK_BYTES, end - offset)));
    }

    /** @param block the bytes that {@link #next} has named */
    public List<Found> search(byte[] block) {
        List<Found> found = new ArrayList<>();
        if (shortChunkBytes > 0) {
            shortChunkBytes = 0;
            confirm(RollingChecksum.of(block), block, 0, block.length, found);
            return found;
        }
        int start = 0;
        while (start + WINDOW <= block.length) {
            start = slide(block, start, found);
        }
        offset += start;
        return found;
    }

    /** Slides to the next match or to the block's end, and returns where the search continues. */
    private int slide(byte[] block, int from, List<Found> found) {
        long checksum = RollingChecksum.of(block, from, WINDOW);
        for (int start = from; ; start++) {
            if (filter.get(filterBit(checksum)) && confirm(checksum, block, start, WINDOW, found)) {
                return start + WINDOW;
            }
            if (start + WINDOW == block.length) {
                return start + 1;
            }
            checksum = RollingChecksum.roll(checksum, block[start], block[start + WINDOW]);
        }
    }

    private boolean confirm(long checksum, byte[] block, int start, int length, List<Found> found) {
        List<MissingChunk> candidates = byChecksum.remove(checksum);
        if (candidates == null) {
            return false;
        }
        hashes++;
        byte[] content = Arrays.copyOfRange(block, start, start + length);
        Bytes32 hash = Hashes.sha256(content);
        return found.addAll(candidates.stream()
                .filter(chunk -> chunk.hash().equals(hash) && layout.chunkLength(chunk.index()) == length)
                .map(chunk -> new Found(chunk.index(), content))
                .toList());
    }

    private static int filterBit(long checksum) {
        return (int) (checksum >>> (Long.SIZE - FILTER_BITS));
    }

    /** How many windows have been hashed. */
    int hashes() {
        return hashes;
    }
}
