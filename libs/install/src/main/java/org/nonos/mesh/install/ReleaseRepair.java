package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.UnixModes;

/**
 * Makes a folder of {@code --atomic} equal to its release again, and saves aside what was changed there.
 *
 * @param ignored matches the added files that the operator has allowed
 */
record ReleaseRepair(ReleaseLink link, ReplacedFiles replaced, Predicate<String> ignored, OldReleases old) {

    /** Holds the numbers of paths that were restored. */
    record Restored(int missing, int damaged) {}

    /** Records the files that {@code --check} has added. The service may need them, so no repair removes them. */
    void keepAdditions(Path release, List<String> names) throws IOException {
        StateFile.write(link.additionsOf(release), names);
    }

    /** Replaces each missing or damaged path with its copy in the staging folder, which must hold the same release. */
    Restored restoreFiles(LocalTree tree) throws IOException {
        int missing = 0;
        int damaged = 0;
        tree.staging().endDownload();
        for (String name : tree.listing().paths()) {
            Path path = tree.root().resolve(name);
            Path clean = tree.staging().content().resolve(name);
            if (!tree.has(name) && tree.isInside(name)) {
                DurableFiles.commit(clean, path);
                missing++;
            } else if (tree.has(name) && !tree.isOurs(name) && !Bytecode.isAt(tree, name)) {
                replace(name, path, clean);
                damaged++;
            } else if (tree.lostExecutableBit(name) && tree.isOurs(name)) {
                UnixModes.makeExecutable(path);
            }
        }
        return new Restored(missing, damaged);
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

    /** Saves aside the files that were added after the switch, and tells the user where all saved files are. */
    void removeAdditions(LocalTree tree) throws IOException {
        Path record = link.additionsOf(tree.root());
        // Release 0.5.0 did not record what its check added, so its folders keep all additions.
        if (Files.exists(record)) {
            Set<String> needed = Set.copyOf(List.of(StateFile.read(record, String[].class, new String[0])));
            for (String name : OldReleases.localFiles(tree)) {
                if (!tree.listing().entries().containsKey(name) && !needed.contains(name) && !ignored.test(name)) {
                    replaced.take(name, tree.root().resolve(name));
                }
            }
        }
        old.finishSaving(tree);
    }

    /**
     * Gives the files of a returning release a later time than those of the release that it replaces. A web server would otherwise
     * answer 304, and browsers would keep the bad release. HTTP compares whole seconds.
     */
    void renewTimes(LocalTree tree, FileListing leaving) throws IOException {
        long newestNanos = leaving.stamps().values().stream()
                .mapToLong(stamp -> Long.parseLong(stamp.substring(stamp.indexOf(':') + 1)))
                .max()
                .orElse(0);
        FileTime time = FileTime.fromMillis(
                Math.max(replaced.clock().millis(), TimeUnit.NANOSECONDS.toMillis(newestNanos) + 1_000));
        Map<String, String> stamps = new HashMap<>(tree.listing().stamps());
        for (Map.Entry<String, LocalTree.State> entry : tree.survey().entrySet()) {
            if (entry.getValue() == LocalTree.State.INTACT && stamps.containsKey(entry.getKey())) {
                Path file = tree.root().resolve(entry.getKey());
                FileModes.setTime(file, time);
                stamps.put(entry.getKey(), LocalTree.stamp(Files.readAttributes(file, BasicFileAttributes.class)));
            }
        }
        tree.staging().listings.write(tree.listing().withStamps(stamps), link.listingOf(tree.root()));
    }
}
