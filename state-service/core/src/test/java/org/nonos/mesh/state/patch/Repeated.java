package org.nonos.mesh.state.patch;

import java.util.Objects;

/** Repeats a pattern up to any length, and counts how much of it is read. */
final class Repeated implements RandomBytes {

    private final byte[] pattern;
    private final long length;
    long readBytes;

    Repeated(byte[] pattern, long length) {
        this.pattern = pattern;
        this.length = length;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void read(long offset, byte[] into, int from, int count) {
        Objects.checkFromIndexSize(offset, count, length);
        int at = (int) (offset % pattern.length);
        for (int i = 0; i < count; i++) {
            into[from + i] = pattern[at];
            at = at + 1 == pattern.length ? 0 : at + 1;
        }
        readBytes += count;
    }
}
