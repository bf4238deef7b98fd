package org.nonos.mesh.capsule.wasi;

/** What a descriptor stands for. */
final class OpenFile {
    private static final int APPEND = 1;
    private static final int ALL_FLAGS = 0x1f;

    final Inode inode;
    long rights;
    long inheritedRights;
    long position;
    int flags;
    boolean preopened;

    OpenFile(Inode inode, long rights, long inheritedRights) {
        this.inode = inode;
        this.rights = rights;
        this.inheritedRights = inheritedRights;
    }

    /** @param flags {@code fdflags}; only appending has an effect, since nothing blocks and nothing is stored */
    static int checkedFlags(long flags) {
        ErrnoException.require((flags & ~ALL_FLAGS) == 0, Errno.INVAL);
        return (int) flags;
    }

    boolean appends() {
        return (flags & APPEND) != 0;
    }

    OpenFile require(long needed) {
        long missing = needed & ~rights;
        ErrnoException.require((missing & (Rights.READ | Rights.WRITE)) == 0, Errno.BADF);
        ErrnoException.require(missing == 0, Errno.NOTCAPABLE);
        return this;
    }

    FileInode file(long needed) {
        ErrnoException.require(!(inode instanceof DirectoryInode), Errno.ISDIR);
        if (require(needed).inode instanceof FileInode file) {
            return file;
        }
        throw new ErrnoException(Errno.SPIPE);
    }

    DirectoryInode directory(long needed) {
        if (inode instanceof DirectoryInode directory) {
            require(needed);
            return directory;
        }
        throw new ErrnoException(Errno.NOTDIR);
    }
}
