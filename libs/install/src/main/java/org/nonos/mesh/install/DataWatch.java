package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds an application's data inside the folders of its releases, words the warning, and keeps out a release that would leave the data behind. */
final class DataWatch {

    private static final int MAX_NAMED = 4;

    /** Finding the older folders that programs use is costly, so it is done this often while all is well. */
    private static final long OLDER_INTERVAL_MILLIS = Duration.ofMinutes(1).toMillis();

    private final ReleaseLink link;
    private final OldReleases old;
    private final AtomicFolder.Terms terms;
    private Optional<String> warning = Optional.empty();
    private long olderDueAtMillis;

    DataWatch(ReleaseLink link, OldReleases old, AtomicFolder.Terms terms) {
        this.link = link;
        this.old = old;
        this.terms = terms;
    }

    Optional<String> warning() {
        return warning;
    }

    /** Has the next {@link #look} include the older folders. */
    void lookFurtherNextTime() {
        olderDueAtMillis = 0;
    }

    /** Renews the warning, and tells the user if it is a new one. */
    void look(LocalTree installed) throws IOException {
        SortedSet<String> data = dataIn(installed);
        Optional<String> found = data.isEmpty()
                ? Optional.empty()
                : Optional.of("the release's folder holds data (" + named(data)
                        + "), so no new release will be installed. " + remedy(data));
        long nowMillis = old.replaced().clock().millis();
        if (found.isEmpty() && (warning.isPresent() || nowMillis >= olderDueAtMillis)) {
            olderDueAtMillis = nowMillis + OLDER_INTERVAL_MILLIS;
            for (Path folder : old.recentOrUsed()) {
                SortedSet<String> left = dataIn(old.treeOf(folder));
                if (left.isEmpty()) {
                    Files.deleteIfExists(link.dataMarkOf(folder));
                } else {
                    mark(folder);
                    found = Optional.of("the installed release lacks the data that is in " + shown(folder) + " ("
                            + named(left) + "). " + remedy(left));
                }
            }
        }
        found = found.or(() -> undoneIn(installed.root()));
        if (!found.equals(warning)) {
            found.ifPresent(old.notes());
        }
        warning = found;
    }

    private void mark(Path folder) {
        try {
            Files.write(link.dataMarkOf(folder), new byte[0]);
        } catch (IOException _) {
            // On a full disk, the warning lasts only while the release is a recent one.
        }
    }

    /** An application may keep its settings in a file of code, so a repair stays on show until the operator has dealt with the changed file. */
    private Optional<String> undoneIn(Path release) {
        ReleaseRepair.Undone undone = StateFile.read(
                link.undoneOf(release), ReleaseRepair.Undone.class, new ReleaseRepair.Undone(List.of(), ""));
        return Optional.of(undone)
                .filter(it -> !it.names().isEmpty() && Files.exists(Path.of(it.folder())))
                .map(it -> "a repair has undone changes to " + named(new TreeSet<>(it.names()))
                        + ". The changed files are in " + shown(Path.of(it.folder()))
                        + "; delete that folder to end this warning"
                        + (terms.hasOptions() ? ". If the application writes those files, use --persist" : ""));
    }

    /** @throws InstallFailure if the output path, or an older release that a program still uses, holds data */
    void requireNothingLeft(LocalTree installed) throws IOException {
        for (LocalTree tree : Stream.concat(
                        Stream.of(installed), old.used().stream().map(old::treeOf))
                .toList()) {
            SortedSet<String> data = dataIn(tree);
            if (!data.isEmpty()) {
                throw new InstallFailure("the release was not installed, because it would leave the data in "
                        + shown(tree.root()) + " behind (" + named(data) + "). " + remedy(data));
            }
        }
    }

    /** In a folder that was installed by hand, only a database can be told from the old program. */
    private SortedSet<String> dataIn(LocalTree tree) throws IOException {
        boolean byHand = tree.listing().equals(FileListing.EMPTY);
        if (!Files.isDirectory(tree.root()) || (byHand && tree.root().startsWith(link.releases()))) {
            return new TreeSet<>();
        }
        return new LocalFiles(terms.persisted().withoutLinked(tree), link.additionsOf(tree.root()))
                .data(terms.ignored()
                        .or(name -> byHand && !Databases.isDatabase(tree.root().resolve(name))));
    }

    private String shown(Path folder) {
        return Objects.requireNonNull(link.root().getParent())
                .relativize(folder)
                .toString();
    }

    private String remedy(SortedSet<String> data) {
        if (!terms.hasOptions()) {
            return "Move or delete it, and let the application write to a volume of its own";
        }
        if (data.stream().anyMatch(terms.persisted()::covers)) {
            return shown(link.data())
                    + " has data at that path too. Merge the two, and delete the one in the release. If the application"
                    + " saves by replacing the file, keep the file in a folder, and persist that folder";
        }
        return "Stop the application, and give mesh follow again with "
                + FileText.plain(data.stream()
                        .limit(MAX_NAMED)
                        .map(it -> "--persist " + quoted(it))
                        .collect(Collectors.joining(" ")))
                + ". If it is no data, use --ignore, or delete it; a deleted file of the release is restored";
    }

    private static String quoted(String name) {
        return name.matches("[\\w./@+-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
    }

    private static String named(SortedSet<String> data) {
        return FileText.plain(data.stream().limit(MAX_NAMED).collect(Collectors.joining(", ")))
                + (data.size() > MAX_NAMED ? " and " + (data.size() - MAX_NAMED) + " more" : "");
    }
}
