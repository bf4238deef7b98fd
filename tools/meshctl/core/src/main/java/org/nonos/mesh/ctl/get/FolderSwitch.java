package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.platform.file.DurableFiles;

/** Moves a downloaded version into a followed folder. Every step can be repeated after a crash. */
final class FolderSwitch {

    private final LocalTree tree;
    private final ReplacedFiles replaced;
    private final Consumer<String> onKept;
    private final Set<String> kept = new TreeSet<>();
    private final Set<Path> touchedFolders = new HashSet<>();

    /** What was moved as a whole, with all that it contains. */
    private final Set<Path> moved = new HashSet<>();

    private int added;
    private int changed;
    private int removed;

    FolderSwitch(LocalTree tree, ReplacedFiles replaced, Consumer<String> onKept) {
        this.tree = tree;
        this.replaced = replaced;
        this.onKept = onKept;
    }

    /** The folder is durable when it returns. */
    FollowOutcome run(FileListing next) throws IOException {
        Staging staging = tree.staging();
        staging.endDownload();
        List<String> staged = staging.names();
        if (Files.exists(tree.root())) {
            for (String name : tree.listing().paths().reversed()) {
                removeIfObsolete(name, next.entries().get(name));
            }
        } else if (Files.exists(staging.content())) {
            move(staging.content(), tree.root());
        }
        for (String name : staged) {
            place(name);
        }
        FileSync.all(touchedFolders);
        return new FollowOutcome(
                true,
                added,
                changed,
                removed,
                kept,
                tree.listing().equals(FileListing.EMPTY) ? new TreeSet<>(next.adopted()) : Set.of(),
                replaced.finish(tree.listing().version()));
    }

    private void removeIfObsolete(String name, @Nullable String successor) throws IOException {
        String written = tree.listing().entries().get(name);
        boolean sameKind =
                successor != null && FileListing.FOLDER.equals(successor) == FileListing.FOLDER.equals(written);
        if (sameKind || FileListing.FOREIGN.equals(written) || !tree.has(name)) {
            return;
        }
        Path path = tree.root().resolve(name);
        if (tree.isRemovable(name) && (!Files.isDirectory(path) || PathUtils.isEmptyDirectory(path))) {
            if (!Files.isDirectory(path)) {
                replaced.save(name, path);
                removed++;
            }
            Files.delete(path);
            touchedFolders.add(path.getParent());
        } else if (successor == null) {
            keep(name);
        }
    }

    private void place(String name) throws IOException {
        Path from = tree.staging().content().resolve(name);
        Path to = tree.root().resolve(name);
        if (moved.contains(to.getParent())) {
            countMoved(to);
        } else if (tree.isInside(name)) {
            if (!tree.has(name)) {
                move(from, to);
            } else if (!tree.equalsStaged(name)) {
                replaceIfOurs(name, from, to);
            }
        }
    }

    private void replaceIfOurs(String name, Path from, Path to) throws IOException {
        // A file that is still in the place of a new folder is one that must not be deleted.
        if (Files.isDirectory(to) || Files.isDirectory(from) || !tree.isOurs(name)) {
            keep(name);
            return;
        }
        replaced.save(name, to);
        Destination.replace(from, to);
        touchedFolders.add(to.getParent());
        changed++;
    }

    private void move(Path from, Path to) throws IOException {
        DurableFiles.move(from, to);
        touchedFolders.add(to.getParent());
        countMoved(to);
    }

    private void countMoved(Path path) {
        if (Files.isDirectory(path)) {
            moved.add(path);
        } else {
            added++;
        }
    }

    private void keep(String name) {
        kept.add(name);
        onKept.accept(name);
    }
}
