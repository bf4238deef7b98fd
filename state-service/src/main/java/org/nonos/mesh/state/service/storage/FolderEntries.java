package org.nonos.mesh.state.service.storage;

import java.io.IOException;
import java.nio.file.Path;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.protocol.bound.NewestMap;

/**
 * Which files and folders are surely named in the folder above them, on the disk too. That is so once the folder was synced
 * after they were there, and not before. What is not remembered is made sure of again. Threads may share one.
 */
final class FolderEntries {

    private static final int MOST = 1_024;

    private final Path root;
    private final FolderSync sync;
    private final NewestMap<Path, Boolean> durable = new NewestMap<>(MOST);

    /** Makes the names in a folder durable. */
    interface FolderSync {
        void sync(Path folder) throws IOException;
    }

    /** @param root whose own name is not looked after */
    FolderEntries(Path root) {
        this(root, DataFolder::syncFolder);
    }

    FolderEntries(Path root, FolderSync sync) {
        this.root = root;
        this.sync = sync;
    }

    /** The file is there: when this returns it will be after a crash too. */
    void makeDurable(Path file) throws IOException {
        Path entry = file;
        for (Path folder = file.getParent(); folder != null && !entry.equals(root); folder = folder.getParent()) {
            if (!isDurable(entry)) {
                sync.sync(folder);
                remember(entry);
            }
            entry = folder;
        }
    }

    /** The same for a file that has just been moved there, maybe in the place of another. */
    void makeMoveDurable(Path file) throws IOException {
        Path folder = file.getParent();
        if (folder != null) {
            sync.sync(folder);
            makeDurable(folder);
        }
    }

    private synchronized boolean isDurable(Path entry) {
        return durable.containsKey(entry);
    }

    private synchronized void remember(Path entry) {
        durable.put(entry, true);
    }
}
