package org.nonos.mesh.platform.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Root lends a folder to an unprivileged account, which then owns all of it. Closing takes the folder back, together
 * with whatever was added.
 */
public final class LentFolder implements AutoCloseable {
    private static final int PERMISSIONS = 07777;
    private static final int WRITE_BY_OTHERS = 0022;

    private record Saved(int uid, int gid, int mode) {
        static Saved of(Path path) throws IOException {
            return new Saved(number(path, "uid"), number(path, "gid"), number(path, "mode") & PERMISSIONS);
        }

        private static int number(Path path, String name) throws IOException {
            return (int) Files.getAttribute(path, "unix:" + name, NOFOLLOW_LINKS);
        }

        /** The owner changes first, so that the borrower cannot change the mode again. */
        void applyTo(Path path) throws IOException {
            Files.setAttribute(path, "unix:uid", uid, NOFOLLOW_LINKS);
            Files.setAttribute(path, "unix:gid", gid, NOFOLLOW_LINKS);
            if (!Files.isSymbolicLink(path)) {
                Files.setAttribute(path, "unix:mode", mode);
            }
        }
    }

    private final Path root;
    private final UnixOwner borrower;
    private final Saved ofRoot;
    private final Map<Path, Saved> lent = new HashMap<>();
    private final Map<Path, Saved> opened = new HashMap<>();
    private boolean closed;

    private LentFolder(Path root, UnixOwner borrower) throws IOException {
        this.root = root;
        this.borrower = borrower;
        this.ofRoot = Saved.of(root);
    }

    /** @param passages are the folders above it that the borrower may pass through, even if only root could before */
    public static LentFolder of(Path root, List<Path> passages, UnixOwner borrower) throws IOException {
        LentFolder folder = new LentFolder(root, borrower);
        try {
            folder.lend(passages);
        } catch (IOException e) {
            folder.close();
            throw e;
        }
        return folder;
    }

    /** The innermost entries go first, so that no path leads through a folder that the borrower can already change. */
    private void lend(List<Path> passages) throws IOException {
        List<Path> all;
        try (Stream<Path> paths = Files.walk(root)) {
            all = paths.toList();
        }
        for (Path path : all.reversed()) {
            lent.put(path, Saved.of(path));
            Files.setAttribute(path, "unix:uid", borrower.uid(), NOFOLLOW_LINKS);
        }
        for (Path passage : passages) {
            Saved saved = Saved.of(passage);
            boolean groupIsUnused = saved.gid() == 0 || (saved.mode() & 0070) == 0;
            if ((saved.mode() & 0001) == 0 && groupIsUnused) {
                opened.put(passage, saved);
                new Saved(saved.uid(), borrower.gid(), (saved.mode() & ~0070) | 0010).applyTo(passage);
            }
        }
    }

    /** A folder is taken back before it is listed, so a process that the borrower has left cannot swap an entry for a link. */
    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        for (Map.Entry<Path, Saved> passage : opened.entrySet()) {
            passage.getValue().applyTo(passage.getKey());
        }
        Deque<Path> waiting = new ArrayDeque<>(List.of(root));
        while (!waiting.isEmpty()) {
            Path path = waiting.pop();
            takeBack(path);
            if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
                try (Stream<Path> children = Files.list(path)) {
                    children.forEach(waiting::push);
                }
            }
        }
    }

    /** What was added must not become a setuid program of root, or stay open to all. */
    private void takeBack(Path path) throws IOException {
        Saved now = Saved.of(path);
        if (now.uid() == borrower.uid()) {
            int kept = Files.isDirectory(path, NOFOLLOW_LINKS) ? PERMISSIONS : 0777;
            Saved added = new Saved(ofRoot.uid(), ofRoot.gid(), now.mode() & kept & ~WRITE_BY_OTHERS);
            Saved earlier = lent.getOrDefault(path, added);
            new Saved(earlier.uid(), earlier.gid(), earlier.mode() & kept).applyTo(path);
        }
    }
}
