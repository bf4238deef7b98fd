package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.UnixModes;

/** Restores the missing and the damaged files in a folder of {@code --atomic}. Added files, and those that the verifier spares, stay as they are. */
record ReleaseRepair(ReleaseLink link, ReplacedFiles replaced, OldReleases old, ReleaseFolder verifier) {

    /** Records which changed files the last repair of a release has restored, and where it has set them aside. */
    record Undone(List<String> names, String folder) {}

    /** Holds the numbers of paths that were restored. */
    record Restored(int missing, int damaged) {}

    /** Records the files that {@code --check} has added. They belong to the release, unless a program changes them later. */
    void keepAdditions(Path release, List<String> names) throws IOException {
        StateFile.write(link.additionsOf(release), names);
    }

    /** Replaces each missing or damaged path with its copy in the staging folder, which must hold the same release. */
    Restored restoreFiles(LocalTree tree) throws IOException {
        List<String> missing = new ArrayList<>();
        List<String> undone = new ArrayList<>();
        tree.staging().endDownload();
        replaced.finish("");
        for (String name : tree.listing().paths()) {
            Path path = tree.root().resolve(name);
            Path clean = tree.staging().content().resolve(name);
            if (!tree.has(name) && tree.isInside(name) && !verifier.spares(tree, name)) {
                DurableFiles.commit(clean, path);
                missing.add(name);
            } else if (tree.has(name)
                    && !tree.isOurs(name)
                    && !Bytecode.isAt(tree, name)
                    && !verifier.spares(tree, name)) {
                replace(name, path, clean);
                undone.add(name);
            } else if (tree.lostExecutableBit(name) && tree.isOurs(name)) {
                UnixModes.makeExecutable(path);
            }
        }
        restoreInOthers(tree, Stream.concat(missing.stream(), undone.stream()).toList());
        Optional<Path> saved = old.finishSaving(tree);
        if (saved.isPresent() && !undone.isEmpty()) {
            StateFile.write(
                    link.undoneOf(tree.root()), new Undone(undone, saved.get().toString()));
        }
        return new Restored(missing.size(), undone.size());
    }

    /** An edit reaches every release that shares the file through a hard link, and a program may be running from one of them. */
    private void restoreInOthers(LocalTree tree, List<String> names) throws IOException {
        Path pending = link.staging().resolve("restored");
        for (Path folder : names.isEmpty() ? List.<Path>of() : link.ownFolders()) {
            LocalTree other = old.treeOf(folder);
            for (String name : names) {
                Path clean = tree.root().resolve(name);
                Path path = folder.resolve(name);
                if (Objects.equals(
                                other.listing().entries().get(name),
                                tree.listing().entries().get(name))
                        && other.isInside(name)
                        && Files.isRegularFile(path, NOFOLLOW_LINKS)
                        && !Databases.isManaged(path)
                        && !other.isOurs(name)) {
                    replaced.save(ReleaseLink.nameOf(folder) + "/" + name, path);
                    Files.deleteIfExists(pending);
                    DurableFiles.commit(Files.createLink(pending, clean), path);
                }
            }
        }
    }

    /** One rename replaces a regular file, so a running program never finds that file missing. */
    private void replace(String name, Path path, Path clean) throws IOException {
        if (Files.isRegularFile(path, NOFOLLOW_LINKS) && !Files.isDirectory(clean, NOFOLLOW_LINKS)) {
            replaced.save(name, path);
        } else {
            replaced.take(name, path);
        }
        DurableFiles.commit(clean, path);
    }

    /**
     * Gives the files of a returning release a later time if they differ from those of the release that it replaces. A web server would otherwise
     * answer 304, and browsers would keep the bad release. HTTP compares whole seconds.
     */
    void renewTimes(LocalTree tree, FileListing leaving) throws IOException {
        long newestNanos = leaving.stamps().values().stream()
                .mapToLong(LocalTree::nanosOf)
                .max()
                .orElse(0);
        FileTime time = FileTime.fromMillis(
                Math.max(replaced.clock().millis(), TimeUnit.NANOSECONDS.toMillis(newestNanos) + 1_000));
        Map<String, String> stamps = new HashMap<>(tree.listing().stamps());
        for (Map.Entry<String, LocalTree.State> entry : tree.survey().entrySet()) {
            if (entry.getValue() == LocalTree.State.INTACT
                    && stamps.containsKey(entry.getKey())
                    && !Objects.equals(
                            tree.listing().entries().get(entry.getKey()),
                            leaving.entries().get(entry.getKey()))) {
                Path file = tree.root().resolve(entry.getKey());
                FileModes.setTime(file, time);
                stamps.put(entry.getKey(), LocalTree.stamp(Files.readAttributes(file, BasicFileAttributes.class)));
            }
        }
        tree.staging().listings.write(tree.listing().withStamps(stamps), link.listingOf(tree.root()));
    }
}
