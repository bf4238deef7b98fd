package org.nonos.mesh.zone;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** A range of one endless, incompressible sequence. */
final class NoiseStream extends InputStream {

    private static final int BLOCK_BYTES = 16_384;

    private final long end;
    private long position;

    NoiseStream(long start, long length) {
        this.position = start;
        this.end = start + length;
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        if (position == end) {
            return -1;
        }
        ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
        SplittableRandom random = new SplittableRandom(position / BLOCK_BYTES);
        while (block.hasRemaining()) {
            block.putLong(random.nextLong());
        }
        int from = (int) (position % BLOCK_BYTES);
        int count = (int) Math.min(Math.min(length, BLOCK_BYTES - from), end - position);
        block.get(from, target, offset, count);
        position += count;
        return count;
    }
}
