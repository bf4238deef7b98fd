package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Locks between processes, which the system releases however their holder ends. On Unix, closing any channel of the file does too. */
public final class FileLocks {
    /** Beyond the content, since Windows lets nobody else read what is locked. It overlaps a lock on the whole file. */
    private static final long FILE_POSITION = 1L << 30;

    private FileLocks() {}

    /** Exclusive. Empty if it is held, by this process or another. */
    public static Optional<FileLock> tryLock(FileChannel file) throws IOException {
        try {
            return Optional.ofNullable(tryLockByte(file, FILE_POSITION, false));
        } catch (OverlappingFileLockException e) {
            return Optional.empty();
        }
    }

    /** Waits for one of several independent locks in an empty file. */
    public static FileLock lockByte(FileChannel file, long position, boolean shared) throws IOException {
        return file.lock(position, 1, shared);
    }

    /** Null if another process holds it. */
    public static @Nullable FileLock tryLockByte(FileChannel file, long position, boolean shared) throws IOException {
        return file.tryLock(position, 1, shared);
    }
}
