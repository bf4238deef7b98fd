package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileLocks;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.PrivateFiles;

/**
 * A private temporary folder. Its process holds a lock in it, which the system releases even after {@code kill -9}; the next
 * scratch folder in the same place removes those whose lock is free.
 */
public final class ScratchFolder implements AutoCloseable {

    public static final String PREFIX = ".mesh-scratch-";

    private static final String LOCK = "lock";
    /** Those of this process. Probing them would release their locks, as closing any descriptor of a file does. */
    private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final FileChannel lock;

    private ScratchFolder(Path path) throws IOException {
        this.path = path;
        Path unlocked = path.resolve(LOCK + ".new");
        this.lock = FileChannel.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        OPEN.add(path);
        try {
            if (FileLocks.tryLock(lock).isPresent()) {
                DurableFiles.move(unlocked, path.resolve(LOCK));
            }
        } catch (IOException e) {
            // A file system without locks: the folder serves, and nobody takes it for abandoned.
        }
    }

    public static ScratchFolder in(Path parent) throws IOException {
        Path real = parent.toRealPath();
        ScratchFolder made = new ScratchFolder(PrivateFiles.createTempFolder(real, PREFIX));
        try (DirectoryStream<Path> others = Files.newDirectoryStream(real, PREFIX + "*")) {
            others.forEach(made::removeIfAbandoned);
        } catch (IOException e) {
            // A folder that may be written, but not listed.
        }
        return made;
    }

    /** In TMPDIR, which Java does not read by itself, or else the system's temporary folder. */
    public static ScratchFolder temporary() throws IOException {
        String chosen = System.getenv().getOrDefault("TMPDIR", "");
        return in(Path.of(chosen.isEmpty() ? System.getProperty("java.io.tmpdir") : chosen));
    }

    public Path path() {
        return path;
    }

    /** A place for one file, which Ctrl-C removes at once, with the folder. */
    public Path file(String name) {
        Stream.of(path, path.resolve(LOCK), path.resolve(name))
                .forEach(it -> it.toFile().deleteOnExit());
        return path.resolve(name);
    }

    private void removeIfAbandoned(Path other) {
        try {
            if (OPEN.contains(other)
                    || !Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
                    || !Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(path))) {
                return;
            }
            try (FileChannel probe = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
                if (FileLocks.tryLock(probe).isPresent()) {
                    remove(other, probe);
                }
            }
        } catch (IOException e) {
            // Another process is making or removing it.
        }
    }

    /** The lock goes last, so that a removal that is interrupted is taken up again. It is closed first: FUSE and NFS keep an open file. */
    public static void remove(Path folder, FileChannel lock) throws IOException {
        try (lock;
                Stream<Path> paths = Files.list(folder)) {
            for (Path each : paths.filter(it -> !it.endsWith(LOCK)).toList()) {
                FileTrees.delete(each);
            }
        } catch (NoSuchFileException e) {
            // Deleted together with its parent.
        }
        Files.deleteIfExists(folder.resolve(LOCK));
        Files.deleteIfExists(folder);
    }

    @Override
    public void close() throws IOException {
        try {
            remove(path, lock);
        } finally {
            OPEN.remove(path);
        }
    }
}
