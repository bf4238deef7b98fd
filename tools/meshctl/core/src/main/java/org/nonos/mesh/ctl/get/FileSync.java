package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.nonos.mesh.ctl.file.Parallel;
import org.nonos.mesh.platform.file.DurableFiles;

/** Makes files and folders durable. */
final class FileSync {

    /** A file system commits the requests that wait together. */
    private static final int THREADS = 16;

    private FileSync() {}

    static void all(Collection<Path> paths) throws IOException {
        try {
            Parallel.map(List.copyOf(paths), THREADS, FileSync::force);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Path force(Path path) {
        if (Files.isSymbolicLink(path)) {
            // Opening it would open its target. The link itself becomes durable with its folder.
            return path;
        }
        try {
            DurableFiles.sync(path);
        } catch (IOException e) {
            // Not every file system syncs folders.
            if (Files.isRegularFile(path)) {
                throw new UncheckedIOException(e);
            }
        }
        return path;
    }
}
