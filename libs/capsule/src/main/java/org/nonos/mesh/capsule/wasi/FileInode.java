package org.nonos.mesh.capsule.wasi;

import java.util.Arrays;

/** A file, or standard input. Its first content is shared between runs, and is copied and charged to the quota when it is changed. */
final class FileInode extends Inode {
    private final Quota space;
    private byte[] bytes;
    private int size;
    private boolean shared = true;

    FileInode(int type, Creation creation, byte[] content, Quota space) {
        super(type, creation);
        this.space = space;
        this.bytes = content;
        this.size = content.length;
    }

    @Override
    int size() {
        return size;
    }

    @Override
    void free() {
        resize(0);
    }

    /** Fewer bytes at the end of the file. */
    byte[] read(long position, long length) {
        int from = (int) Math.min(position, size);
        return Arrays.copyOfRange(bytes, from, (int) Math.min(size, from + length));
    }

    boolean hasContent(byte[] other) {
        return Arrays.equals(bytes, 0, size, other, 0, other.length);
    }

    void write(long position, GuestMemory memory, int address, int length) {
        allocate(position, Integer.toUnsignedLong(length));
        System.arraycopy(memory.read(address, length), 0, bytes, (int) position, length);
    }

    void allocate(long position, long length) {
        ErrnoException.require(position >= 0 && length >= 0 && position + length >= 0, Errno.INVAL);
        resize(Math.max(size, position + length));
    }

    void resize(long wanted) {
        ErrnoException.require(wanted >= 0, Errno.INVAL);
        space.take(shared ? wanted : wanted - size);
        int next = (int) wanted;
        if (shared || next < bytes.length / 2) {
            bytes = Arrays.copyOf(bytes, next);
        } else if (next > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(next, size + size / 4));
        } else if (next < size) {
            Arrays.fill(bytes, next, size, (byte) 0);
        }
        shared = false;
        size = next;
    }
}
