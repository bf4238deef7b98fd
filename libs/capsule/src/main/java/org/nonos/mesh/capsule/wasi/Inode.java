package org.nonos.mesh.capsule.wasi;

import static java.nio.charset.StandardCharsets.UTF_8;

/** What a directory entry or a descriptor refers to. */
abstract sealed class Inode permits DirectoryInode, FileInode, Inode.Symlink, Inode.Pipe {
    static final int UNKNOWN = 0;
    static final int DIRECTORY = 3;
    static final int REGULAR_FILE = 4;
    static final int SYMBOLIC_LINK = 7;

    private static final int DEVICE = 1;
    private static final int TIME_GIVEN = 1;
    private static final int TIME_NOW = 2;
    private static final int TIME_MASK = TIME_GIVEN | TIME_NOW;

    final int type;
    final long number;
    private int links;
    private int descriptors;
    private long accessedNanos;
    private long modifiedNanos;
    private long changedNanos;

    /** The number and the time with which an inode starts. */
    record Creation(long number, long nanos) {}

    static final class Symlink extends Inode {
        final String target;

        Symlink(Creation creation, String target) {
            super(SYMBOLIC_LINK, creation);
            this.target = target;
        }

        @Override
        int size() {
            return target.getBytes(UTF_8).length;
        }
    }

    /** Standard output or standard error. */
    static final class Pipe extends Inode {
        final Sink sink;

        Pipe(Creation creation, Sink sink) {
            super(UNKNOWN, creation);
            this.sink = sink;
        }
    }

    /** Takes bytes from the module's memory. */
    interface Sink {
        void write(int address, int length);
    }

    Inode(int type, Creation creation) {
        this.type = type;
        this.number = creation.number;
        this.accessedNanos = creation.nanos;
        this.modifiedNanos = creation.nanos;
        this.changedNanos = creation.nanos;
    }

    int size() {
        return 0;
    }

    /** Called when the last link and the last descriptor are gone. */
    void free() {}

    final boolean isLinked() {
        return links > 0;
    }

    final void addLinks(int count) {
        links += count;
        freeIfUnused();
    }

    final void addDescriptors(int count) {
        descriptors += count;
        freeIfUnused();
    }

    private void freeIfUnused() {
        if (links == 0 && descriptors == 0) {
            free();
        }
    }

    final void touch(VirtualClock clock) {
        modifiedNanos = clock.read();
        changedNanos = modifiedNanos;
    }

    /** @param flags {@code fstflags}: two bits for the access time, then two for the modification time */
    final void setTimes(long accessed, long modified, int flags, VirtualClock clock) {
        int access = flags & TIME_MASK;
        int modification = flags >>> 2;
        ErrnoException.require(access < TIME_MASK && modification < TIME_MASK, Errno.INVAL);
        changedNanos = clock.read();
        if (access != 0) {
            accessedNanos = access == TIME_NOW ? changedNanos : accessed;
        }
        if (modification != 0) {
            modifiedNanos = modification == TIME_NOW ? changedNanos : modified;
        }
    }

    /** Writes a {@code filestat}. */
    final void stat(GuestMemory memory, int address) {
        memory.putLongs(address, DEVICE, number, type, links, size(), accessedNanos, modifiedNanos, changedNanos);
    }
}
