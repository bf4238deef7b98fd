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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Feeds a {@link Settling} with the changes below some paths. Where the system gives no events, it asks for a rescan each minute. */
public final class FileEvents implements AutoCloseable {
    private static final long CHECK_MILLIS = 500;
    private static final long POLL_MILLIS = 60_000;

    private final List<Path> roots;
    private final Settling settling;
    private final LongSupplier clock;
    private final Map<Path, List<?>> stamps = new HashMap<>();
    private final Map<Path, DirectoryWatcher> watchers = new HashMap<>();
    private final AtomicBoolean polls = new AtomicBoolean();
    private volatile Set<Path> ignored = Set.of();
    private volatile boolean overflowed;
    private long checkAtMillis;

    public FileEvents(List<Path> roots, Settling settling, LongSupplier clock) {
        this.roots = roots;
        this.settling = settling;
        this.clock = clock;
    }

    /** Changes of these real paths, and below them, cause no round. */
    public void ignore(Set<Path> paths) {
        ignored = paths;
    }

    /** Call it often. It notices a root that was replaced, mounted or unmounted, and changes of roots that are files. */
    public void check() throws IOException {
        long now = clock.getAsLong();
        if (now < checkAtMillis) {
            return;
        }
        checkAtMillis = now + CHECK_MILLIS + roots.size();
        // The lost events may have announced new folders.
        boolean registerAgain = overflowed;
        overflowed = false;
        for (Path root : roots) {
            List<?> stamp = stampOf(root);
            List<?> before = stamps.put(root, stamp);
            // A watcher ends when its root is deleted, whose successor may have the same inode.
            boolean ended = watchers.containsKey(root) && watchers.get(root).isClosed();
            if (registerAgain || ended || !stamp.equals(before)) {
                register(root);
                if (before != null) {
                    settling.changed(real(root), false, clock.getAsLong());
                }
            }
        }
        if (polls.get()) {
            settling.rescanAt(now + POLL_MILLIS);
        }
    }

    private static List<?> stampOf(Path root) {
        try {
            BasicFileAttributes it = Files.readAttributes(root, BasicFileAttributes.class);
            String key = String.valueOf(it.fileKey());
            return it.isDirectory() ? List.of(key) : List.of(key, it.size(), it.lastModifiedTime());
        } catch (IOException gone) {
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
        DirectoryWatcher old = watchers.remove(root);
        if (old != null) {
            old.close();
        }
        if (Files.isDirectory(root)) {
            Listener listener = new Listener(real(root));
            try {
                DirectoryWatcher watcher = DirectoryWatcher.builder()
                        .path(listener.root)
                        .fileHashing(false)
                        .listener(listener)
                        .build();
                watchers.put(root, watcher);
                watcher.watchAsync(Thread.ofPlatform().name("mesh-watch").daemon()::start)
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                fallBack();
                            }
                        });
            } catch (IOException e) {
                fallBack();
            }
        }
    }

    private void fallBack() {
        if (!polls.getAndSet(true)) {
            System.err.println(
                    "warning: not all folders can be watched, so they are checked once a minute; on Linux, raise fs.inotify.max_user_watches");
        }
    }

    private final class Listener implements DirectoryChangeListener {
        private final Path root;

        Listener(Path root) {
            this.root = root;
        }

        @Override
        public void onEvent(DirectoryChangeEvent event) {
            if (event.eventType() == DirectoryChangeEvent.EventType.OVERFLOW) {
                lost();
            } else if (Stream.iterate(event.path(), Objects::nonNull, Path::getParent)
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
        for (DirectoryWatcher watcher : watchers.values()) {
            watcher.close();
        }
    }
}
