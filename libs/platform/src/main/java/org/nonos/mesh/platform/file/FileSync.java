package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Makes many files and folders durable at once. */
public final class FileSync {

    /** A file system commits the requests that wait together. */
    private static final int THREADS = 16;

    private FileSync() {}

    public static void all(Collection<Path> paths) throws IOException {
        if (paths.size() == 1) {
            force(paths.iterator().next());
            return;
        }
        try (ExecutorService pool = Executors.newFixedThreadPool(THREADS)) {
            List<Callable<Path>> tasks = paths.stream()
                    .<Callable<Path>>map(path -> () -> force(path))
                    .toList();
            for (Future<Path> result : pool.invokeAll(tasks)) {
                result.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static Path force(Path path) throws IOException {
        if (Files.isSymbolicLink(path)) {
            // Opening it would open its target. The link itself becomes durable with its folder.
            return path;
        }
        try {
            DurableFiles.sync(path);
        } catch (IOException e) {
            // Not every file system syncs folders.
            if (Files.isRegularFile(path)) {
                throw e;
            }
        }
        return path;
    }
}
