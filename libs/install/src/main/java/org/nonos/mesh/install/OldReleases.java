package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.process.OpenFiles;

/**
 * Deletes the release folders that a follow with {@code --atomic} no longer needs. A folder stays while a program is seen to use it, or if
 * it holds files that the installed release needs. Whatever else was never handed on is set aside first, and nothing deletes it there.
 */
record OldReleases(ReleaseLink link, ReplacedFiles replaced, Consumer<String> notes) {

    /** Brings an application's files from a replaced release into the installed one, and returns those that stay behind. */
    @FunctionalInterface
    interface Collector {
        SortedSet<String> collect(LocalTree replaced) throws IOException;
    }

    private static final int BLOCK_BYTES = 4_096;

    /** The system gives the time at which a process has started only to about a second. */
    private static final long START_ERROR_MILLIS = 2_000;

    /** Returns the folders that have been replaced, beginning with the newest. */
    private List<Path> others() throws IOException {
        List<Path> live =
                Stream.concat(link.target().stream(), link.abandoned().stream()).toList();
        return link.ownFolders().stream()
                .filter(it -> !live.contains(it) && Files.notExists(link.trialMarkOf(it)))
                .toList();
    }

    /** Returns the replaced folders that a program uses, or through which it was started. */
    List<Path> used() throws IOException {
        List<Path> others = others();
        Set<String> open =
                OpenFiles.namesInUse(others.stream().map(ReleaseLink::nameOf).collect(Collectors.toSet()));
        List<Instant> starts = others.isEmpty() ? List.of() : OpenFiles.startsThrough(ReleaseLink.nameOf(link.root()));
        return others.stream()
                .filter(it -> open.contains(ReleaseLink.nameOf(it))
                        || starts.stream().anyMatch(start -> wasInstalledAt(it, start.toEpochMilli())))
                .toList();
    }

    private boolean wasInstalledAt(Path folder, long millis) {
        Retention.Term term = StateFile.read(link.termOf(folder), Retention.Term.class, new Retention.Term(0, 0, 0));
        return millis >= term.fromMillis() - START_ERROR_MILLIS && millis <= term.untilMillis() + START_ERROR_MILLIS;
    }

    /** Returns the replaced folders in which an application may have written lately, or in which data was found before. */
    List<Path> recentOrUsed() throws IOException {
        return Stream.of(
                        link.previous().stream(),
                        others().stream().limit(2),
                        others().stream().filter(it -> Files.exists(link.dataMarkOf(it))),
                        used().stream())
                .flatMap(it -> it)
                .distinct()
                .toList();
    }

    /** Records that a release has left the output path. Files with equal stamps are taken to be shared with the successor. */
    void retire(LocalTree tree, FileListing successor) throws IOException {
        FileListing own = tree.listing()
                .without(name -> tree.listing()
                        .stamps()
                        .getOrDefault(name, "")
                        .equals(successor.stamps().get(name)));
        Path additions = link.additionsOf(tree.root());
        long nowMillis = replaced.clock().millis();
        StateFile.write(
                link.termOf(tree.root()),
                new Retention.Term(
                        Files.exists(additions)
                                ? Files.getLastModifiedTime(additions).toMillis()
                                : nowMillis,
                        nowMillis,
                        own.bytes() + (long) BLOCK_BYTES * own.entries().size() + addedBytes(tree, additions)));
    }

    private static long addedBytes(LocalTree tree, Path additions) {
        return Stream.of(StateFile.read(additions, String[].class, new String[0]))
                .mapToLong(
                        name -> BLOCK_BYTES + tree.root().resolve(name).toFile().length())
                .sum();
    }

    /** Returns the folders that {@link Retention} gives up. A folder that has no record yet counts as replaced just now. */
    List<Path> expired(long releaseBytes) throws IOException {
        List<Optional<Path>> needed = List.of(link.previous(), link.started());
        List<Path> older = others().stream()
                .filter(it -> !needed.contains(Optional.of(it)))
                .toList();
        List<Retention.Term> terms = new ArrayList<>();
        for (Path folder : older) {
            if (!Files.exists(link.termOf(folder))) {
                retire(treeOf(folder), FileListing.EMPTY);
            }
            terms.add(StateFile.read(link.termOf(folder), Retention.Term.class, new Retention.Term(0, 0, 0)));
        }
        FileStore disk = Files.getFileStore(link.staging().resolve(""));
        int staying = new Retention(
                        replaced.clock().millis(), releaseBytes, disk.getUsableSpace(), disk.getTotalSpace())
                .countStaying(terms);
        return older.subList(staying, older.size());
    }

    /** Deletes folders until this much more room is free. It begins with the oldest, and takes the previous release last. */
    void free(long bytes, Collector collector) throws IOException {
        FileStore disk = Files.getFileStore(link.staging().resolve(""));
        long wantedBytes = disk.getUsableSpace() + bytes;
        Optional<Path> previous = link.previous();
        List<Path> used = used();
        for (Path folder : others().reversed().stream()
                .sorted(Comparator.comparing(it -> previous.equals(Optional.of(it))))
                .toList()) {
            if (disk.getUsableSpace() < wantedBytes && !used.contains(folder)) {
                pruneUnused(folder, collector);
            }
        }
    }

    void prune(List<Path> folders, Collector collector) throws IOException {
        List<Path> used = used();
        folders.stream().filter(it -> !used.contains(it)).forEach(it -> pruneUnused(it, collector));
    }

    /** A folder that cannot be deleted does not stop an update. */
    private void pruneUnused(Path folder, Collector collector) {
        try {
            LocalTree tree = treeOf(folder);
            if (!collector.collect(tree).isEmpty()) {
                mark(folder);
            } else if (!CarriedFiles.of(link, folder).isHome()) {
                setAside(
                        tree,
                        CarriedFiles.of(link, folder).without(filesOf(tree).written("")));
                delete(folder);
            }
        } catch (IOException e) {
            notes.accept("the old release in " + folder + " could not be deleted, so delete it yourself: "
                    + FileText.plain(FileText.sentence(e)));
        }
    }

    /** The listing is deleted last, because a folder without one counts as somebody else's. */
    void delete(Path folder) throws IOException {
        if (Files.exists(folder, NOFOLLOW_LINKS)) {
            FileTrees.delete(folder);
        }
        Files.deleteIfExists(link.additionsOf(folder));
        Files.deleteIfExists(link.digestsOf(folder));
        Files.deleteIfExists(link.termOf(folder));
        Files.deleteIfExists(link.undoneOf(folder));
        Files.deleteIfExists(link.dataMarkOf(folder));
        Files.deleteIfExists(link.carriedOf(folder));
        Files.deleteIfExists(link.listingOf(folder));
        Files.deleteIfExists(link.trialMarkOf(folder));
    }

    /** Deletes the releases that an earlier run has staged and never installed. */
    void deleteTrials() throws IOException {
        for (Path folder : link.ownFolders()) {
            if (Files.exists(link.trialMarkOf(folder)) && !link.target().equals(Optional.of(folder))) {
                delete(folder);
            }
        }
    }

    void setAside(LocalTree tree, List<String> names) throws IOException {
        // What a crash has left unfinished must not be overwritten.
        replaced.finish("");
        for (String name : names) {
            replaced.take(name, tree.root().resolve(name));
        }
        finishSaving(tree);
    }

    /** Tells the user where the files are that were saved from this tree, if there are any. */
    Optional<Path> finishSaving(LocalTree tree) throws IOException {
        Optional<Path> folder = replaced.finish(tree.listing().version());
        folder.ifPresent(saved -> notes.accept("what was written in " + tree.root() + " has been set aside in " + saved
                + ", and stays there until you delete it"));
        return folder;
    }

    LocalTree treeOf(Path folder) {
        return new LocalTree(folder, link.staging(), FileListing.read(link.listingOf(folder)), new HashMap<>());
    }

    /** Has a replaced release looked at until nothing is left there. */
    void mark(Path folder) {
        try {
            Files.write(link.dataMarkOf(folder), new byte[0]);
        } catch (IOException _) {
            // On a full disk, the folder is looked at only while the release is a recent one.
        }
    }

    ApplicationFiles filesOf(LocalTree tree) throws IOException {
        return new ApplicationFiles(tree, link.additionsOf(tree.root()));
    }
}
