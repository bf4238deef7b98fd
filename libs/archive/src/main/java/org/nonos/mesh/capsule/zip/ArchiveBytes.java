package org.nonos.mesh.capsule.zip;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/** An archive's bytes at any position. Thread-safe. */
public interface ArchiveBytes {

    /** An archive in memory. */
    static ArchiveBytes of(byte[] bytes) {
        return new ArchiveBytes() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public void read(long position, byte[] target, int offset, int length) {
                System.arraycopy(bytes, Math.toIntExact(position), target, offset, length);
            }
        };
    }

    long length();

    /** The range lies within the archive. */
    void read(long position, byte[] target, int offset, int length);

    /** Little-endian; empty if the range does not lie within the archive. */
    default Optional<ByteBuffer> slice(long position, int length) {
        if (position < 0 || position > length() - length) {
            return Optional.empty();
        }
        byte[] bytes = new byte[length];
        read(position, bytes, 0, length);
        return Optional.of(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN));
    }

    /** The range lies within the archive. */
    default InputStream stream(long start, long length) {
        return new InputStream() {
            private long done;

            @Override
            public int read() {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] target, int offset, int wanted) {
                int count = (int) Math.min(wanted, length - done);
                ArchiveBytes.this.read(start + done, target, offset, count);
                done += count;
                return count == 0 && wanted > 0 ? -1 : count;
            }
        };
    }
}
