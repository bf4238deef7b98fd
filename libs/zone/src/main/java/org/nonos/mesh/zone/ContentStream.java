package org.nonos.mesh.zone;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** A range of a zone's content. */
final class ContentStream extends InputStream {

    private final FileIndex index;
    private final long end;
    private long position;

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
        Extent extent = index.extentAt(position, Math.min(length, end - position));
        index.packs.read(extent, target, offset);
        position += extent.length();
        return extent.length();
    }

    @Override
    public long skip(long count) {
        long skipped = Math.clamp(count, 0, end - position);
        position += skipped;
        return skipped;
    }
}
