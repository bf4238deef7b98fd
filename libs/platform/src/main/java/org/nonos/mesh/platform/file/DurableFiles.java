package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Writes that survive a power failure, and renames that nobody sees half done. */
public final class DurableFiles {
    private static final long MAX_BUSY_PAUSE_MILLIS = 1_024;

    private DurableFiles() {}

    /** Creates a private file with this content; fails if it exists. */
    public static void create(Path file, byte[] content) throws IOException {
        write(file, content);
        syncParent(file);
    }

    /** Gives a private file this content. A crash leaves the old content or the new, and perhaps {@code NAME.new}. */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, content, ".new");
    }

    /** @param suffix of the temporary file */
    public static void replace(Path file, byte[] content, String suffix) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + suffix);
        Files.deleteIfExists(next);
        write(next, content);
        commit(next, file);
    }

    private static void write(Path file, byte[] content) throws IOException {
        FileChannel channel = PrivateFiles.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (channel) {
            Channels.newOutputStream(channel).write(content);
            sync(channel);
        } catch (IOException e) {
            // Half a key or token would be in the way once there is room.
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** Gives a synced file its final name, atomically and durably. */
    public static void commit(Path synced, Path file) throws IOException {
        rename(synced, file);
        syncParent(file);
    }

    /** Atomic, and replaces a file. It is durable once the folder is synced. */
    public static void rename(Path from, Path to) throws IOException {
        move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** {@link Files#move}, but on Windows it waits up to two seconds for a reader or a virus scanner to close the file. */
    public static Path move(Path from, Path to, CopyOption... options) throws IOException {
        return whenClosed(to, () -> Files.move(from, to, options));
    }

    /** {@link Files#deleteIfExists}, waiting likewise. */
    public static void delete(Path file) throws IOException {
        whenClosed(file, () -> Files.deleteIfExists(file));
    }

    private interface Change<T> {
        T make() throws IOException;
    }

    private static <T> T whenClosed(Path path, Change<T> change) throws IOException {
        for (long pauseMillis = 1; ; pauseMillis *= 2) {
            try {
                return change.make();
            } catch (NoSuchFileException | FileAlreadyExistsException e) {
                throw e;
            } catch (FileSystemException e) {
                if (!SystemPaths.isWindows(path) || pauseMillis > MAX_BUSY_PAUSE_MILLIS) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
            }
        }
    }

    /** @param file open for writing */
    public static void sync(FileChannel file) throws IOException {
        file.force(true);
    }

    /** Windows flushes a file only through a handle that may write. */
    public static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, SystemPaths.isWindows(file) ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
            sync(channel);
        }
    }

    /** Without the file's times. */
    public static void syncContent(FileChannel file) throws IOException {
        file.force(false);
    }

    /** Makes the names in a folder durable. Java cannot open a folder on Windows, where that is left to the journal of NTFS. */
    public static void syncFolder(Path folder) throws IOException {
        if (!SystemPaths.isWindows(folder) && folder.getFileSystem().equals(FileSystems.getDefault())) {
            sync(folder);
        }
    }

    public static void syncParent(Path path) throws IOException {
        syncFolder(Objects.requireNonNull(path.toAbsolutePath().getParent()));
    }
}
