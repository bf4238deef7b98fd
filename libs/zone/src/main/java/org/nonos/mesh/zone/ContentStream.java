package org.nonos.mesh.zone;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;

/** Ranges of a zone's content, joined. */
final class ContentStream extends InputStream {

    private static final int READ_AHEAD_BYTES = 16 << 20;

    record Range(long start, long length) {}

    private final FileIndex index;
    private final List<Range> ranges;
    private final long totalBytes;
    private final Position position = new Position();
    private final Position prefetched = new Position();

    ContentStream(FileIndex index, long start, long length) {
        this(index, List.of(new Range(start, length)));
    }

    ContentStream(FileIndex index, List<Range> ranges) {
        this.index = index;
        this.ranges = ranges;
        this.totalBytes = ranges.stream().mapToLong(Range::length).sum();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0 || position.bytes == totalBytes) {
            return length == 0 ? 0 : -1;
        }
        prefetch();
        Extent extent = position.extent(length);
        index.packs.read(extent, target, offset);
        position.bytes += extent.length();
        return extent.length();
    }

    private void prefetch() throws IOException {
        prefetched.bytes = Math.max(prefetched.bytes, position.bytes);
        while (prefetched.bytes < Math.min(totalBytes, position.bytes + READ_AHEAD_BYTES)) {
            Extent extent = prefetched.extent(Pack.CHUNK_BYTES);
            if (!index.packs.prefetch(extent)) {
                return;
            }
            prefetched.bytes += extent.length();
        }
    }

    @Override
    public long skip(long count) {
        long skipped = Math.clamp(count, 0, totalBytes - position.bytes);
        position.bytes += skipped;
        return skipped;
    }

    /** A place in the stream, which only moves forward. */
    private final class Position {
        private long bytes;
        private int range;
        private long bytesBeforeRange;

        Extent extent(int maxBytes) throws IOException {
            while (bytes - bytesBeforeRange >= ranges.get(range).length()) {
                bytesBeforeRange += ranges.get(range++).length();
            }
            long within = bytes - bytesBeforeRange;
            return index.extentAt(
                    ranges.get(range).start() + within,
                    Math.min(maxBytes, ranges.get(range).length() - within));
        }
    }
}
