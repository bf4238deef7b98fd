package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.nonos.mesh.kit.health.OperatorError;

/**
 * A layer's folder on the disk: mode 0700, held by one process at a time through a lock file.
 *
 * @param path the folder
 * @param lock held until {@link #close}
 */
public record DataFolder(Path path, FileLock lock) implements AutoCloseable {

    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");

    private static final boolean POSIX =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    /**
     * Creates the folder if need be, checks it and locks it.
     *
     * @throws OperatorError when others may read it, when it cannot be written, or when another node holds it
     */
    public static DataFolder open(Path path) {
        try {
            createPrivate(path);
            refuseOpenPermissions(path);
            FileChannel channel = lockFile(path.resolve("lock"));
            FileLock lock = tryLock(channel);
            if (lock == null) {
                channel.close();
                throw new OperatorError(
                        "data-folder-locked",
                        "the data folder " + path + " is in use by another node; stop it, or set mesh.data-dir");
            }
            signWithProcess(channel);
            try {
                DataFormat.claim(path);
            } catch (IOException | OperatorError e) {
                channel.close();
                throw e;
            }
            return new DataFolder(path, lock);
        } catch (IOException e) {
            throw unusable("the data folder " + path + " cannot be used", e, path);
        }
    }

    /**
     * What to throw when a file or folder of the node cannot be written at its start.
     *
     * @param what a clause that names it: "the data folder /var/lib/mesh cannot be used"
     * @param place on the disk in question
     */
    public static OperatorError unusable(String what, IOException e, Path place) {
        return unusable(what, StoreTrouble.of(e, place), e);
    }

    /** The same, after {@link #replacePrivateFile}. */
    public static OperatorError unusable(String what, StoreException e) {
        return unusable(what, e.trouble(), Objects.requireNonNullElse(e.getCause(), e));
    }

    private static OperatorError unusable(String what, StoreTrouble trouble, Throwable e) {
        return new OperatorError(
                "data-folder-unusable",
                switch (trouble) {
                    case FULL -> what + ": the disk is full; free some space and start again, or set mesh.data-dir";
                    case READ_ONLY ->
                        what + ": this user may not read and write it, or its disk is mounted read-only; allow that, or"
                                + " set mesh.data-dir";
                    default -> what + " (" + e.getClass().getSimpleName() + "); check the disk, or set mesh.data-dir";
                },
                e);
    }

    /**
     * Opens a database of the layer in this folder. What of it is damaged is mended as {@link SqliteStore#openMending}
     * says.
     *
     * @throws OperatorError when that cannot be done, with a sentence that names the file
     */
    public Store store(String name) {
        try {
            return SqliteStore.openMending(path.resolve(name));
        } catch (StoreException e) {
            throw new OperatorError(
                    "store-unusable", e.getMessage() + ". " + e.trouble().remedyAtStart(), e);
        }
    }

    /** Creates a file that only its owner may read, with these bytes, durably; fails if it exists. */
    public static void createPrivateFile(Path file, byte[] content) throws IOException {
        Set<StandardOpenOption> options = EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (FileChannel channel = POSIX
                ? FileChannel.open(file, options, PosixFilePermissions.asFileAttribute(OWNER_ONLY))
                : FileChannel.open(file, options)) {
            write(channel, content);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (IOException e) {
            // Half a key or token would be in the way once there is room.
            Files.deleteIfExists(file);
            throw e;
        }
        Path parent = file.getParent();
        if (parent != null) {
            syncFolder(parent);
        }
    }

    /**
     * Gives a private file this content, durably: a crash leaves the old one or the new one.
     *
     * @throws StoreException when it cannot be written
     */
    public static void replacePrivateFile(Path file, byte[] content) {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(fresh);
            createPrivateFile(fresh, content);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            syncFolder(file.resolveSibling("."));
        } catch (IOException e) {
            StoreTrouble trouble = StoreTrouble.of(e, file);
            throw new StoreException("cannot write " + file + ": " + trouble.sentence(), trouble, e);
        }
    }

    private static void write(FileChannel channel, byte[] content) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(content);
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
        channel.force(true);
    }

    /** Makes a rename or a new name in the folder durable; a no-op where folders cannot be opened. */
    public static void syncFolder(Path folder) throws IOException {
        if (POSIX) {
            try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    /** @throws OperatorError when group or others may do anything with the file or folder */
    public static void refuseOpenPermissions(Path path) throws IOException {
        if (!POSIX) {
            return;
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
        boolean open = permissions.stream().anyMatch(p -> !p.name().startsWith("OWNER_"));
        if (open) {
            String mode = Files.isDirectory(path) ? "700" : "600";
            throw new OperatorError(
                    "open-permissions",
                    path + " can be used by others (" + PosixFilePermissions.toString(permissions) + "); run: chmod "
                            + mode + " " + path);
        }
    }

    /** Creates a folder that only its owner may use, unless it exists. */
    public static void createPrivate(Path path) throws IOException {
        if (!Files.exists(path)) {
            if (POSIX) {
                Files.createDirectories(
                        path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            } else {
                Files.createDirectories(path);
            }
        }
    }

    private static FileChannel lockFile(Path file) throws IOException {
        Set<StandardOpenOption> options = EnumSet.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!POSIX) {
            return FileChannel.open(file, options);
        }
        if (Files.exists(file)) {
            // Earlier releases left it open to others.
            Files.setPosixFilePermissions(file, OWNER_ONLY);
        }
        return FileChannel.open(file, options, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    }

    /** For whoever finds the folder in use. */
    private static void signWithProcess(FileChannel channel) {
        byte[] process = (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII);
        try {
            channel.truncate(0).write(ByteBuffer.wrap(process));
        } catch (IOException e) {
            // The lock is what counts, and it holds on a full disk too.
        }
    }

    private static @org.jspecify.annotations.Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    @Override
    public void close() {
        try {
            lock.release();
            lock.acquiredBy().close();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
