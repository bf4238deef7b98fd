package org.nonos.mesh.state.patch;

import java.io.IOException;

/** Gives access to content at any offset. The content must not change while it is in use. */
public interface RandomBytes {

    /** A patch without a base is made from this content, and applied to it. */
    RandomBytes EMPTY = of(new byte[0]);

    long length();

    /** Reads exactly {@code count} bytes. The caller keeps the range within {@link #length()}. */
    void read(long offset, byte[] into, int from, int count) throws IOException;

    /** Wraps the array without copying it. */
    static RandomBytes of(byte[] bytes) {
        return new RandomBytes() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public void read(long offset, byte[] into, int from, int count) {
                System.arraycopy(bytes, Math.toIntExact(offset), into, from, count);
            }
        };
    }
}
