package org.nonos.mesh.install.unpack;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.nonos.mesh.capsule.zip.ArchiveBytes;

/**
 * Reads an archive from a file or a node through one window, so that the many small reads of a ZIP cost few large ones. A failed read
 * throws {@link UncheckedIOException}, or the node's failure.
 */
public final class BufferedArchive implements ArchiveBytes {

    private static final int CHUNK_BYTES = 64 * 1024;

    /** Fills the beginning of the target with a range of the archive. */
    @FunctionalInterface
    public interface Source {
        void read(long position, byte[] target, int length) throws IOException;
    }

    private final Source source;
    private final long archiveBytes;
    private final int maxWindowBytes;
    private byte[] window = new byte[0];
    private long windowStart;
    private int windowBytes;
    private long readAheadEnd;

    public BufferedArchive(Source source, long archiveBytes, int maxWindowBytes) {
        this.source = source;
        this.archiveBytes = archiveBytes;
        this.maxWindowBytes = maxWindowBytes;
        this.readAheadEnd = archiveBytes;
    }

    /** The caller closes the file. */
    public static BufferedArchive of(FileChannel file) throws IOException {
        Source source = (position, target, length) -> {
            ByteBuffer buffer = ByteBuffer.wrap(target, 0, length);
            while (buffer.hasRemaining()) {
                if (file.read(buffer, position + buffer.position()) < 0) {
                    throw new EOFException("the archive became shorter while it was being read");
                }
            }
        };
        return new BufferedArchive(source, file.size(), CHUNK_BYTES);
    }

    /** Says up to where the next reads will go. At first that is the archive's end. */
    public synchronized void readAheadTo(long end) {
        readAheadEnd = end;
    }

    @Override
    public long length() {
        return archiveBytes;
    }

    @Override
    public synchronized void read(long position, byte[] target, int offset, int length) {
        int done = 0;
        while (done < length) {
            long at = position + done;
            if (at < windowStart || at >= windowStart + windowBytes) {
                load(at - at % CHUNK_BYTES);
            }
            int from = (int) (at - windowStart);
            int count = Math.min(length - done, windowBytes - from);
            System.arraycopy(window, from, target, offset + done, count);
            done += count;
        }
    }

    private void load(long start) {
        int bytes = (int) Math.min(archiveBytes - start, Math.clamp(readAheadEnd - start, CHUNK_BYTES, maxWindowBytes));
        windowBytes = 0;
        if (window.length < bytes) {
            window = new byte[bytes];
        }
        try {
            source.read(start, window, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        windowStart = start;
        windowBytes = bytes;
    }
}
