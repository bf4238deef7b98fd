package org.nonos.mesh.ctl.get;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.NodeClient;

/** A capsule's bytes at any position; the node fetches only the ranges that are read. */
final class CapsuleChannel implements SeekableByteChannel {

    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int MAX_WINDOW_BYTES = 16 << 20;

    private final NodeClient client;
    private final String capsuleId;
    private final long size;
    private byte[] window = new byte[0];
    private long windowStart;
    private long readAheadEnd;
    private long position;
    private boolean open = true;

    CapsuleChannel(NodeClient client, String capsuleId, long size) {
        this.client = client;
        this.capsuleId = capsuleId;
        this.size = size;
        this.readAheadEnd = size;
    }

    /** Says up to where the next reads will go; at first that is the end. */
    void readAheadTo(long end) {
        readAheadEnd = end;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (position >= size) {
            return -1;
        }
        if (position < windowStart || position >= windowStart + window.length) {
            windowStart = position - position % CHUNK_BYTES;
            window = new byte
                    [(int) Math.min(
                            size - windowStart, Math.clamp(readAheadEnd - windowStart, CHUNK_BYTES, MAX_WINDOW_BYTES))];
            try (Download download = client.download(CapsuleApi.range(capsuleId, windowStart, window.length))) {
                new DataInputStream(download.stream()).readFully(window);
            }
        }
        int offset = (int) (position - windowStart);
        int length = Math.min(into.remaining(), window.length - offset);
        into.put(window, offset, length);
        position += length;
        return length;
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public SeekableByteChannel position(long next) throws IOException {
        if (next < 0) {
            throw new IOException("an offset is negative");
        }
        position = next;
        return this;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int write(ByteBuffer from) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long length) {
        throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        open = false;
    }
}
