package org.nonos.mesh.ctl.watch;

import io.methvin.watcher.DirectoryChangeEvent;
import io.methvin.watcher.DirectoryChangeListener;
import io.methvin.watcher.DirectoryWatcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.file.LockFiles;
import org.nonos.mesh.platform.file.FileTrees;

/** Feeds a {@link Settling} with the changes below some paths. Where the system gives no events, it asks for a rescan each minute. */
public final class FileEvents implements AutoCloseable {
    private static final long CHECK_MILLIS = 500;
    private static final long POLL_MILLIS = 60_000;

    /** An attempt that fails takes all of the user's watches for a moment, so it is seldom repeated. */
    private static final long REGISTER_RETRY_MILLIS = 600_000;

    private final List<Path> roots;
    private final Settling settling;
    private final LongSupplier clock;
    private final Map<Path, List<?>> stamps = new HashMap<>();
    private final Map<Path, Running> watchers = new HashMap<>();

    /** The roots that could not be watched, each with the time of the next attempt. */
    private final Map<Path, Long> polled = new HashMap<>();

    private volatile Predicate<Path> excluded = _ -> false;
    private final WatchedTree tree = new WatchedTree(folder -> excluded.test(folder));
    private volatile Set<Path> ignored = Set.of();
    private volatile boolean overflowed;
    private boolean outdated;
    private long checkAtMillis;

    public FileEvents(List<Path> roots, Settling settling, LongSupplier clock) {
        this.roots = roots;
        this.settling = settling;
        this.clock = clock;
    }

    /** Sets which folders need no watch. Call it before the first {@link #check}, and whenever the exclusions may have changed. */
    public void exclude(Predicate<Path> folders) {
        excluded = folders;
    }

    /** Takes the real paths that a scan has left out. Changes at and below them cause no round, and the watches are adjusted. */
    public void ignore(Set<Path> paths) {
        boolean surplus = paths.stream()
                .anyMatch(it -> !ignored.contains(it)
                        && !tree.hasPassedOver(it)
                        && FileTrees.isRealFolder(it)
                        && roots.stream().anyMatch(root -> it.startsWith(real(root))));
        ignored = paths;
        outdated |= tree.lacksFolders() || surplus;
    }

    /** Returns whether some folders give no events, and are scanned once a minute instead. */
    public boolean isPolling() {
        return !polled.isEmpty();
    }

    /** Call it often. It notices a root that was replaced, mounted or unmounted, and changes of roots that are files. */
    public void check() throws IOException {
        long now = clock.getAsLong();
        if (now < checkAtMillis) {
            return;
        }
        checkAtMillis = now + CHECK_MILLIS + roots.size();
        // The lost events may have announced new folders.
        boolean registerAgain = overflowed || outdated;
        outdated = false;
        overflowed = false;
        for (Path root : roots) {
            List<?> stamp = stampOf(root);
            List<?> before = stamps.put(root, stamp);
            // A watcher ends when its root is deleted, whose successor may have the same inode.
            boolean ended =
                    watchers.containsKey(root) && watchers.get(root).end().isDone();
            if (registerAgain || ended || now >= polled.getOrDefault(root, Long.MAX_VALUE) || !stamp.equals(before)) {
                register(root);
                if (before != null) {
                    settling.changed(real(root), false, clock.getAsLong());
                }
            }
        }
        if (isPolling()) {
            settling.rescanAt(now + POLL_MILLIS);
        }
    }

    private static List<?> stampOf(Path root) {
        try {
            BasicFileAttributes it = Files.readAttributes(root, BasicFileAttributes.class);
            String key = String.valueOf(it.fileKey());
            return it.isDirectory()
                    ? List.of(key, Files.isReadable(root), Files.exists(root.resolve(".")))
                    : List.of(key, it.size(), it.lastModifiedTime(), logStampOf(root));
        } catch (IOException gone) {
            return List.of();
        }
    }

    /** A commit to a database in WAL mode changes only its log. */
    private static List<?> logStampOf(Path file) {
        try {
            BasicFileAttributes it = Files.readAttributes(Path.of(real(file) + "-wal"), BasicFileAttributes.class);
            return List.of(it.size(), it.lastModifiedTime());
        } catch (IOException none) {
            return List.of();
        }
    }

    /** As events name it. */
    public static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException gone) {
            return path.toAbsolutePath();
        }
    }

    private void register(Path root) throws IOException {
        Running old = watchers.remove(root);
        if (old != null) {
            old.watcher().close();
        }
        polled.remove(root);
        tree.reset(real(root));
        if (Files.isDirectory(root) && !start(root)) {
            polled.put(root, clock.getAsLong() + REGISTER_RETRY_MILLIS);
        }
    }

    private boolean start(Path root) {
        Listener listener = new Listener(real(root));
        try {
            DirectoryWatcher watcher = DirectoryWatcher.builder()
                    .path(listener.root)
                    .fileHashing(false)
                    .fileTreeVisitor(tree)
                    .listener(listener)
                    .build();
            // The library registers the folders before it returns. After a failure it keeps the watches that it got.
            CompletableFuture<Void> running =
                    watcher.watchAsync(Thread.ofPlatform().name("mesh-watch").daemon()::start);
            if (running.isCompletedExceptionally()) {
                watcher.close();
                return false;
            }
            watchers.put(root, new Running(watcher, running));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private record Running(DirectoryWatcher watcher, CompletableFuture<Void> end) {}

    private final class Listener implements DirectoryChangeListener {
        private final Path root;

        Listener(Path root) {
            this.root = root;
        }

        @Override
        public void onEvent(DirectoryChangeEvent event) {
            if (event.eventType() == DirectoryChangeEvent.EventType.OVERFLOW) {
                lost();
            } else if (!LockFiles.matches(event.path())
                    && Stream.iterate(event.path(), Objects::nonNull, Path::getParent)
                            .takeWhile(it -> !it.equals(root))
                            .noneMatch(ignored::contains)) {
                settling.changed(
                        event.path(), event.eventType() == DirectoryChangeEvent.EventType.DELETE, clock.getAsLong());
            }
        }

        @Override
        public void onException(Exception e) {
            lost();
        }

        private void lost() {
            overflowed = true;
            settling.overflowed(clock.getAsLong());
        }
    }

    @Override
    public void close() throws IOException {
        for (Running running : watchers.values()) {
            running.watcher().close();
        }
    }
}
