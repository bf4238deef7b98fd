package org.nonos.mesh.ctl.watch;

import io.methvin.watcher.visitor.FileTreeVisitor;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Shows the watcher only the folders that are shared and readable, and remembers which ones it has passed over. */
final class WatchedTree implements FileTreeVisitor {
    private final Predicate<Path> excluded;
    private final Set<Path> passedOver = ConcurrentHashMap.newKeySet();

    WatchedTree(Predicate<Path> excluded) {
        this.excluded = excluded;
    }

    @Override
    public void recursiveVisitFiles(Path start, Callback onFolder, Callback onFile) throws IOException {
        Files.walkFileTree(start, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                try {
                    if (isWatchable(folder)) {
                        onFolder.call(folder);
                        return FileVisitResult.CONTINUE;
                    }
                } catch (AccessDeniedException | NoSuchFileException e) {
                    // The folder has changed since it was opened. Any other failure means that the system has no watch
                    // left.
                }
                passedOver.add(folder);
                return FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                onFile.call(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path path, IOException failure) {
                passedOver.add(path);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private boolean isWatchable(Path folder) {
        if (excluded.test(folder)) {
            return false;
        }
        // Opening "." needs the permissions both to enter the folder and to list it.
        try (DirectoryStream<Path> _ = Files.newDirectoryStream(folder.resolve("."))) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    boolean hasPassedOver(Path folder) {
        return passedOver.contains(folder);
    }

    /** Returns whether a folder that was passed over is readable and shared now. It also forgets those that are gone. */
    boolean lacksFolders() {
        passedOver.removeIf(it -> Files.notExists(it) || Files.isSymbolicLink(it) || Files.isRegularFile(it));
        return passedOver.stream().anyMatch(this::isWatchable);
    }

    void reset(Path root) {
        passedOver.removeIf(it -> it.startsWith(root));
    }
}
