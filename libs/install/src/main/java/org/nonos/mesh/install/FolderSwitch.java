package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.platform.file.FileSync;
import org.nonos.mesh.platform.file.FileTrees;

/** Moves a downloaded version into a followed folder. Every step can be repeated after a crash. */
final class FolderSwitch {

    private final LocalTree tree;
    private final ReplacedFiles replaced;
    private final Consumer<String> onKept;
    private final Set<String> kept = new TreeSet<>();
    private final Set<Path> touchedFolders = new HashSet<>();

    /** What was moved as a whole, with all that it contains. */
    private final Set<Path> moved = new HashSet<>();

    /** The paths that stay as they were, and that a later pass must try again. */
    private final Set<String> postponed = new HashSet<>();

    private final Set<String> parentsOfPostponed = new HashSet<>();
    private final Set<Path> unwritable = new TreeSet<>();

    /** The paths whose files have moved to other paths. */
    private final Set<String> vacated = new HashSet<>();

    private final Runnable beforeStep;
    private boolean missedMoves;
    private int added;
    private int changed;
    private int removed;

    /** @param beforeStep throws if the switch must stop, as when its disk has gone */
    FolderSwitch(LocalTree tree, ReplacedFiles replaced, Consumer<String> onKept, Runnable beforeStep) {
        this.beforeStep = beforeStep;
        this.tree = tree;
        this.replaced = replaced;
        this.onKept = onKept;
    }

    /** The folder is durable when it returns. */
    FollowOutcome run(FileListing next) throws IOException {
        Staging staging = tree.staging();
        staging.endDownload();
        Moves moves = Moves.gather(tree, beforeStep);
        moves.byTarget().values().forEach(it -> vacated.add(it.source()));
        postponed.addAll(moves.failed());
        missedMoves = !moves.failed().isEmpty();
        List<String> staged = staging.names();
        if (Files.exists(tree.root())) {
            sweepBytecode(next);
            for (String name : tree.listing().paths().reversed()) {
                attempt(name, () -> removeIfObsolete(name, next.entries().get(name)));
            }
        } else if (Files.exists(staging.content())) {
            move("", staging.content(), tree.root());
        }
        for (String name : staged) {
            attempt(name, () -> place(name));
        }
        beforeStep.run();
        // A running program may have compiled the old sources again during the switch.
        sweepBytecode(next);
        int unplaced = saveUnplaced(moves);
        FileSync.all(touchedFolders);
        return new FollowOutcome(
                true,
                added,
                changed,
                removed + vacated.size(),
                kept,
                tree.listing().equals(FileListing.EMPTY) ? new TreeSet<>(next.adopted()) : Set.of(),
                replaced.finish(tree.listing().version()),
                moves.byTarget().size() - unplaced,
                unwritable);
    }

    private void sweepBytecode(FileListing next) throws IOException {
        if (tree.staging().holdsRelease()) {
            touchedFolders.addAll(Bytecode.sweep(tree, next));
        }
    }

    Set<String> postponed() {
        return postponed;
    }

    /** Returns whether a file that was to be moved must be downloaded after all. */
    boolean hasMissedMoves() {
        return missedMoves;
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    /** A folder that this user may not write delays only its own entries. */
    private void attempt(String name, Step step) throws IOException {
        beforeStep.run();
        try {
            step.run();
        } catch (FileSystemException e) {
            Path folder = tree.root().resolve(LocalTree.parentOf(name));
            if (!isLocked(folder)) {
                throw e;
            }
            unwritable.add(folder);
            postpone(name);
        }
    }

    /** Returns whether this user may not write to the folder, or may not enter it, in which case "." cannot be found. */
    static boolean isLocked(Path folder) {
        return Files.isDirectory(folder) && !(Files.isWritable(folder) && Files.exists(folder.resolve(".")));
    }

    /** This is checked before a copy is saved, so that failing rounds do not pile copies up. */
    private static void requireWritableFolder(Path file) throws AccessDeniedException {
        if (!Files.isWritable(Objects.requireNonNull(file.getParent()))) {
            throw new AccessDeniedException(file.toString());
        }
    }

    private void postpone(String name) {
        postponed.add(name);
        parentsOfPostponed.add(LocalTree.parentOf(name));
    }

    /** A gathered file whose new path turned out to be blocked stays recoverable under its old name. */
    private int saveUnplaced(Moves moves) throws IOException {
        int count = 0;
        for (Map.Entry<String, Moves.Move> move : moves.byTarget().entrySet()) {
            Path left = tree.staging().content().resolve(move.getKey());
            if (Files.exists(left)) {
                replaced.take(move.getValue().source(), left);
                count++;
            }
        }
        return count;
    }

    private void removeIfObsolete(String name, @Nullable String successor) throws IOException {
        String written = tree.listing().entries().get(name);
        boolean sameKind =
                successor != null && FileListing.FOLDER.equals(successor) == FileListing.FOLDER.equals(written);
        if (sameKind || FileListing.FOREIGN.equals(written) || !tree.has(name)) {
            return;
        }
        Path path = tree.root().resolve(name);
        boolean folder = FileTrees.isRealFolder(path);
        if (tree.isRemovable(name) && (!folder || PathUtils.isEmptyDirectory(path))) {
            if (folder) {
                Files.delete(path);
                // A link may take its place, and must not be followed when the folders are synced.
                touchedFolders.remove(path);
            } else {
                requireWritableFolder(path);
                replaced.take(name, path);
                removed++;
            }
            touchedFolders.add(path.getParent());
        } else if (parentsOfPostponed.contains(name)) {
            postpone(name);
        } else if (successor == null) {
            keep(name);
        }
    }

    private void place(String name) throws IOException {
        Path from = tree.staging().content().resolve(name);
        Path to = tree.root().resolve(name);
        if (postponed.contains(name) || postponed.contains(LocalTree.parentOf(name))) {
            postpone(name);
        } else if (moved.contains(to.getParent())) {
            countMoved(name, to);
        } else if (tree.isInside(name)) {
            if (!tree.has(name)) {
                move(name, from, to);
            } else if (!tree.equalsStaged(name)) {
                replaceIfOurs(name, from, to);
            }
        }
    }

    private void replaceIfOurs(String name, Path from, Path to) throws IOException {
        // A file that is still in the place of a new folder is one that must not be deleted.
        if (Files.isDirectory(to, NOFOLLOW_LINKS) || Files.isDirectory(from, NOFOLLOW_LINKS) || !tree.isOurs(name)) {
            keep(name);
            return;
        }
        requireWritableFolder(to);
        replaced.save(name, to);
        Destination.replace(from, to);
        touchedFolders.add(to.getParent());
        changed++;
    }

    private void move(String name, Path from, Path to) throws IOException {
        Destination.moveIn(from, to);
        touchedFolders.add(to.getParent());
        countMoved(name, to);
    }

    private void countMoved(String name, Path path) {
        if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
            moved.add(path);
        } else if (vacated.remove(name)) {
            changed++;
        } else if (!isRenewedBytecode(name)) {
            added++;
        }
    }

    private boolean isRenewedBytecode(String name) {
        return Bytecode.matches(name)
                && tree.listing().entries().containsKey(name)
                && tree.staging().holdsRelease();
    }

    private void keep(String name) {
        kept.add(name);
        onKept.accept(name);
    }
}
