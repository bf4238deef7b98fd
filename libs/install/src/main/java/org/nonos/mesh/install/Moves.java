package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileSync;

/**
 * This journal lists the files that an update takes from other paths of the folder instead of downloading them. They are all gathered
 * among the downloaded files before any is placed, so swaps and cycles need no special order.
 *
 * @param byTarget the moves by their new paths
 * @param gathered whether gathering has ended; from then on an old path may hold a new file, and must not be taken again
 * @param failed the new paths whose source was changed or could not be moved, and which must be downloaded after all
 */
record Moves(Map<String, Move> byTarget, boolean gathered, Set<String> failed) {
    private static final String JOURNAL = "moves.json";
    private static final Moves NONE = new Moves(Map.of(), true, Set.of());

    /** @param modifiedSeconds the time that the file gets, or 0 if it keeps its own */
    record Move(String source, long modifiedSeconds) {}

    /** Replaces the journal. It takes effect only once the next listing has been written. */
    static void plan(Staging staging, Map<String, Move> byTarget) throws IOException {
        if (byTarget.isEmpty()) {
            forget(staging);
        } else {
            StateFile.write(staging.resolve(JOURNAL), new Moves(byTarget, false, Set.of()));
        }
    }

    static void forget(Staging staging) throws IOException {
        Files.deleteIfExists(staging.resolve(JOURNAL));
    }

    /** Gathers the planned files, or continues to do so after a crash. */
    static Moves gather(LocalTree tree, Runnable beforeStep) throws IOException {
        Path journal = tree.staging().resolve(JOURNAL);
        Moves moves = StateFile.read(journal, Moves.class, NONE);
        if (!moves.gathered) {
            moves = moves.takeAll(tree, beforeStep);
            StateFile.write(journal, moves);
        }
        return moves;
    }

    private Moves takeAll(LocalTree tree, Runnable beforeStep) throws IOException {
        Map<String, String> verified = verifySources(tree);
        Map<String, Move> taken = new HashMap<>();
        Set<String> missed = new HashSet<>();
        Set<Path> folders = new HashSet<>();
        for (Map.Entry<String, Move> each : byTarget.entrySet()) {
            beforeStep.run();
            Move move = each.getValue();
            Path from = tree.root().resolve(move.source());
            Path to = tree.staging().content().resolve(each.getKey());
            if (Files.exists(to) || take(from, to, verified.getOrDefault(move.source(), ""))) {
                if (move.modifiedSeconds() != 0) {
                    FileModes.setTime(to, FileTime.from(move.modifiedSeconds(), TimeUnit.SECONDS));
                }
                taken.put(each.getKey(), move);
                folders.add(from.getParent());
                folders.add(to.getParent());
            } else {
                missed.add(each.getKey());
            }
        }
        FileSync.all(folders);
        return new Moves(taken, true, missed);
    }

    /** Returns the stamps of the unedited sources. All are read before the first is moved, so that files are missing only briefly. */
    private Map<String, String> verifySources(LocalTree tree) throws IOException {
        Map<String, String> stamps = new HashMap<>();
        for (Move move : byTarget.values()) {
            if (tree.has(move.source())) {
                String stamp = stampOf(tree.root().resolve(move.source()));
                if (tree.isRemovable(move.source())) {
                    stamps.put(move.source(), stamp);
                }
            }
        }
        for (String source : stamps.keySet()) {
            // The file that takes over this path will find no predecessor whose permissions it could inherit.
            Move incoming = byTarget.get(source);
            Path successor = incoming != null && stamps.containsKey(incoming.source())
                    ? tree.root().resolve(incoming.source())
                    : tree.staging().content().resolve(source);
            if (Files.isRegularFile(successor, NOFOLLOW_LINKS)) {
                Destination.inheritRestrictions(successor, tree.root().resolve(source));
            }
        }
        return stamps;
    }

    private static boolean take(Path from, Path to, String verifiedStamp) throws IOException {
        try {
            boolean unchanged = stampOf(from).equals(verifiedStamp);
            if (unchanged) {
                DurableFiles.rename(from, to);
            }
            return unchanged;
        } catch (FileSystemException e) {
            return false;
        }
    }

    private static String stampOf(Path file) throws IOException {
        return LocalTree.stamp(Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS));
    }
}
