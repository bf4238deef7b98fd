package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileLocks;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.platform.migration.Migration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A layer's folder on the disk: mode 0700, held by one process at a time through a lock file.
 *
 * @param path the folder
 * @param lock held until {@link #close}
 */
public record DataFolder(Path path, FileLock lock) implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DataFolder.class);

    /**
     * Creates the folder if need be, checks it and locks it. Its layer must call {@link #migrate} before it reads anything.
     *
     * @throws OperatorError when others may read it, when it cannot be written, or when another node holds it
     */
    public static DataFolder open(Path path) {
        try {
            createPrivate(path);
            refuseOpenPermissions(path);
            if (DiskBudget.of(path) == DiskBudget.FULL) {
                new SpareFile(path).giveUpOwn();
            }
            FileChannel channel = lockFile(path.resolve("lock"));
            FileLock lock = FileLocks.tryLock(channel).orElse(null);
            if (lock == null) {
                channel.close();
                throw new OperatorError(
                        "data-folder-locked",
                        "the data folder " + path
                                + " is in use by another node; if that node is still starting, wait and try again. Otherwise stop it, or set mesh.data-dir");
            }
            signWithProcess(channel);
            try {
                DataFormat.of(path);
            } catch (IOException | OperatorError e) {
                channel.close();
                throw e;
            }
            return new DataFolder(path, lock);
        } catch (IOException e) {
            throw unusable("the data folder " + path + " cannot be used", e, path);
        }
    }

    /** Opens the folder of a layer that has no migrations, and records that its data is current. */
    public static DataFolder openUnchanged(Path path) {
        DataFolder folder = open(path);
        try {
            folder.migrate(List.of(), path);
            return folder;
        } catch (OperatorError e) {
            folder.close();
            throw e;
        }
    }

    /**
     * Converts what an earlier release has stored here.
     *
     * @param steps are all steps of this layer, in order
     * @throws OperatorError if the disk refuses a change; the next start then continues with the same step
     */
    public <T> void migrate(List<? extends Migration<? super T>> steps, T data) {
        String what = "the data folder " + path + " cannot be used";
        try {
            int before = DataFormat.of(path);
            DataFormat.migrate(path, steps, data);
            if (before > 0 && before < DataFormat.CURRENT) {
                LOG.info("converted {} from format {} to format {}", path, before, DataFormat.CURRENT);
            }
        } catch (IOException e) {
            throw unusable(what, e, path);
        } catch (StoreException e) {
            throw unusable(what, e);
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
                        what + ": this user lacks permission to read and write it, or its disk is mounted read-only;"
                                + " correct the permissions or the mount, or set mesh.data-dir";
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
        return openStore(name, Set.of());
    }

    private Store openStore(String name, Set<String> copiedTables) {
        try {
            return SqliteStore.openMending(path.resolve(name), copiedTables);
        } catch (StoreException e) {
            throw new OperatorError(
                    "store-unusable", e.getMessage() + ". " + e.trouble().remedyAtStart(), e);
        }
    }

    /** Opens a database as above, and converts it with {@link #migrate}. */
    public Store store(String name, List<Migration<Store>> steps) {
        return store(name, steps, Set.of());
    }

    /** Opens and converts a database as above. The named tables hold the operator's decisions, and get a second copy. */
    public Store store(String name, List<Migration<Store>> steps, Set<String> copiedTables) {
        Store store = openStore(name, copiedTables);
        try {
            migrate(steps, store);
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Creates a file that only its owner may read, with these bytes, durably; fails if it exists. */
    public static void createPrivateFile(Path file, byte[] content) throws IOException {
        DurableFiles.create(file, content);
    }

    /**
     * Gives a private file this content, durably: a crash leaves the old one or the new one.
     *
     * @throws StoreException when it cannot be written
     */
    public static void replacePrivateFile(Path file, byte[] content) {
        try {
            DurableFiles.replace(file, content);
        } catch (IOException e) {
            StoreTrouble trouble = StoreTrouble.of(e, file);
            throw new StoreException("cannot write " + file + ": " + trouble.sentence(), trouble, e);
        }
    }

    /** Makes a rename or a new name in the folder durable; a no-op where folders cannot be opened. */
    public static void syncFolder(Path folder) throws IOException {
        DurableFiles.syncFolder(folder);
    }

    /** @throws OperatorError when group or others may do anything with the file or folder */
    public static void refuseOpenPermissions(Path path) throws IOException {
        PrivateFiles.check(path).ifPresent(problem -> {
            throw new OperatorError("open-permissions", problem);
        });
    }

    /** Creates a folder that only its owner may use, unless it exists. */
    public static void createPrivate(Path path) throws IOException {
        if (!Files.exists(path)) {
            PrivateFiles.createFolders(path);
        }
    }

    private static FileChannel lockFile(Path file) throws IOException {

        if (Files.exists(file)) {
            // Earlier releases left it open to others.
            PrivateFiles.restrict(file, false);
        }
        return PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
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
