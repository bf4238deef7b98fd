package org.nonos.mesh.zone;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** A range of a zone's content. */
final class ContentStream extends InputStream {

    private static final int READ_AHEAD_BYTES = 16 << 20;

    private final FileIndex index;
    private final long end;
    private long position;
    private long prefetched;

    ContentStream(FileIndex index, long start, long length) {
        this.index = index;
        this.position = start;
        this.end = start + length;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0 || position == end) {
            return length == 0 ? 0 : -1;
        }
        prefetch();
        Extent extent = index.extentAt(position, Math.min(length, end - position));
        index.packs.read(extent, target, offset);
        position += extent.length();
        return extent.length();
    }

    private void prefetch() throws IOException {
        prefetched = Math.max(prefetched, position);
        while (prefetched < Math.min(end, position + READ_AHEAD_BYTES)) {
            Extent extent = index.extentAt(prefetched, Math.min(Pack.CHUNK_BYTES, end - prefetched));
            if (!index.packs.prefetch(extent)) {
                return;
            }
            prefetched += extent.length();
        }
    }

    @Override
    public long skip(long count) {
        long skipped = Math.clamp(count, 0, end - position);
        position += skipped;
        return skipped;
    }
}
