package org.nonos.mesh.zone;

import java.io.IOException;
import java.io.InputStream;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Content-defined chunking with a Gear hash: cuts depend on the 64 bytes before them, so an insertion changes only the pieces
 * around it. Pieces serve to compare two versions; they are not part of any format.
 */
final class Chunker {

    @FunctionalInterface
    interface PieceHandler {
        void accept(byte[] buffer, int offset, int length) throws IOException;
    }

    private static final long[] GEAR = IntStream.range(0, 256)
            .mapToLong(value ->
                    Hashes.domain("zone-gear", new byte[] {(byte) value}).start())
            .toArray();

    private final int minBytes;
    private final int maxBytes;
    private final long threshold;
    private final byte[] buffer;

    Chunker(int averageBytes) {
        this.minBytes = averageBytes / 4;
        this.maxBytes = averageBytes * 4;
        this.threshold = Long.MAX_VALUE / (averageBytes - minBytes);
        this.buffer = new byte[2 * maxBytes];
    }

    /** Only the last piece of a stream is shorter. */
    int minBytes() {
        return minBytes;
    }

    /** Cuts up to {@code length} bytes, and returns how many the stream had. */
    long split(InputStream in, long length, PieceHandler handler) throws IOException {
        long total = 0;
        int filled = 0;
        boolean ended = false;
        while (!ended) {
            int count = in.readNBytes(buffer, filled, (int) Math.min(buffer.length - filled, length - total));
            total += count;
            filled += count;
            ended = filled < buffer.length;
            int start = 0;
            while (filled - start >= (ended ? 1 : maxBytes)) {
                int end = cut(start, Math.min(filled, start + maxBytes));
                handler.accept(buffer, start, end - start);
                start = end;
            }
            filled -= start;
            System.arraycopy(buffer, start, buffer, 0, filled);
        }
        return total;
    }

    private int cut(int start, int limit) {
        long hash = 0;
        for (int i = start + minBytes; i < limit; i++) {
            hash = (hash << 1) + GEAR[buffer[i] & 0xff];
            if (hash >>> 1 < threshold) {
                return i + 1;
            }
        }
        return limit;
    }
}
