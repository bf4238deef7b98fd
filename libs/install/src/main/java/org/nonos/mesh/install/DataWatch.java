package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Has an application's files collected from the replaced releases, and words the warning about those that stay behind or differ from the release. */
final class DataWatch {

    private static final int MAX_NAMED = 4;

    /** Finding the older folders that programs use is costly, so it is done this often while all is well. */
    private static final long OLDER_INTERVAL_MILLIS = Duration.ofMinutes(1).toMillis();

    private final ReleaseLink link;
    private final OldReleases old;
    private final Handover handover;
    private final AtomicFolder.Terms terms;
    private Optional<ReleaseFiles.Warning> warning = Optional.empty();
    private long olderDueAtMillis;

    DataWatch(ReleaseLink link, OldReleases old, Handover handover, AtomicFolder.Terms terms) {
        this.link = link;
        this.old = old;
        this.handover = handover;
        this.terms = terms;
    }

    Optional<ReleaseFiles.Warning> warning() {
        return warning;
    }

    /** Has the next {@link #look} include the older folders. */
    void lookFurtherNextTime() {
        olderDueAtMillis = 0;
    }

    /**
     * Renews the warning, and tells the user if it is a new one.
     *
     * @param changed holds the files of the installed release that a program has changed
     */
    void look(LocalTree installed, Set<String> changed) throws IOException {
        Optional<ReleaseFiles.Warning> found = Optional.empty();
        long nowMillis = old.replaced().clock().millis();
        if (warning.filter(ReleaseFiles.Warning::dataLeft).isPresent() || nowMillis >= olderDueAtMillis) {
            olderDueAtMillis = nowMillis + OLDER_INTERVAL_MILLIS;
            List<Path> folders = old.recentOrUsed();
            for (Path folder : folders) {
                SortedSet<String> left = handover.collect(old.treeOf(folder), installed);
                if (left.isEmpty()) {
                    Files.deleteIfExists(link.dataMarkOf(folder));
                } else {
                    found = Optional.of(leftIn(folder, left));
                }
            }
            handover.watchOnly(folders);
            found = found.isPresent() ? found : lostIn(installed.root());
        }
        found = found.or(() -> undoneIn(installed.root())).or(() -> changedIn(changed));
        if (!found.equals(warning)) {
            found.map(ReleaseFiles.Warning::sentence).ifPresent(old.notes());
        }
        warning = found;
    }

    /** Finds a link to a database whose release somebody has deleted. */
    private Optional<ReleaseFiles.Warning> lostIn(Path installed) throws IOException {
        for (Path folder : link.ownFolders()) {
            for (String name :
                    Files.notExists(folder) ? CarriedFiles.of(link, folder).lost() : List.<String>of()) {
                if (link.homeOf(installed, name).equals(Optional.of(folder.resolve(name)))) {
                    return Optional.of(new ReleaseFiles.Warning(
                            FileText.plain(name) + " is a link into " + shown(folder)
                                    + ", which is gone. Restore that folder, or replace the link with a backup of the file",
                            true));
                }
            }
        }
        return Optional.empty();
    }

    /** Records what a switch could not carry. */
    void switched(Path replaced, SortedSet<String> left) {
        if (!left.isEmpty()) {
            warning = Optional.of(leftIn(replaced, left));
            old.notes().accept(warning.get().sentence());
        }
    }

    private ReleaseFiles.Warning leftIn(Path folder, SortedSet<String> left) {
        old.mark(folder);
        return new ReleaseFiles.Warning(
                "the installed release lacks data that was written in " + shown(folder) + " (" + named(left)
                        + "). Copy what you need from there, and then delete those files there",
                true);
    }

    /** An application may have written what a required proof has had undone, so that repair stays on show until the operator has dealt with it. */
    private Optional<ReleaseFiles.Warning> undoneIn(Path release) {
        ReleaseRepair.Undone undone = StateFile.read(
                link.undoneOf(release), ReleaseRepair.Undone.class, new ReleaseRepair.Undone(List.of(), ""));
        return Optional.of(undone)
                .filter(it -> !it.names().isEmpty() && Files.exists(Path.of(it.folder())))
                .map(it -> new ReleaseFiles.Warning(
                        "a repair has undone changes to " + named(new TreeSet<>(it.names()))
                                + ". The changed files are in " + shown(Path.of(it.folder()))
                                + "; delete that folder to end this warning"
                                + (terms.hasOptions() ? ". If the application writes those files, use --persist" : ""),
                        terms.guarded()));
    }

    private Optional<ReleaseFiles.Warning> changedIn(Set<String> changed) {
        SortedSet<String> names = new TreeSet<>(changed);
        names.removeIf(it -> terms.ignored().test(it, false));
        return Optional.of(names)
                .filter(it -> !it.isEmpty())
                .map(it -> new ReleaseFiles.Warning(
                        "files of the release were changed here (" + named(it)
                                + "), and will keep out a release that changes them too. " + remedy(it),
                        false));
    }

    /** @throws InstallFailure if a switch would leave these paths behind */
    void refuse(LocalTree installed, SortedSet<String> left) {
        if (left.isEmpty()) {
            return;
        }
        String start = "the release was not installed, because ";
        if (left.stream().anyMatch(terms.persisted()::covers)) {
            throw new InstallFailure(start + "both " + shown(installed.root()) + " and " + shown(link.data())
                    + " have data at a persisted path (" + named(left)
                    + "). Merge the two, and delete the one in the release. If the application saves by replacing the file,"
                    + " keep the file in a folder, and persist that folder");
        }
        throw new InstallFailure(start
                + (terms.guarded()
                        ? "the required proof does not cover the files that were written in "
                        : "it has other content for files that were written in ")
                + shown(installed.root()) + " (" + named(left) + "). " + remedy(left));
    }

    private String shown(Path folder) {
        return Objects.requireNonNull(link.root().getParent())
                .relativize(folder)
                .toString();
    }

    private String remedy(SortedSet<String> names) {
        return "To take the release's version, move or delete them. To keep them, "
                + (terms.guarded() ? "" : "leave them out of the release" + (terms.hasOptions() ? ", or " : ""))
                + (terms.hasOptions()
                        ? "give mesh follow again with "
                                + FileText.plain(names.stream()
                                        .limit(MAX_NAMED)
                                        .map(it -> "--persist " + quoted(it))
                                        .collect(Collectors.joining(" ")))
                        : "");
    }

    private static String quoted(String name) {
        return name.matches("[\\w./@+-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
    }

    private static String named(SortedSet<String> data) {
        return FileText.plain(data.stream().limit(MAX_NAMED).collect(Collectors.joining(", ")))
                + (data.size() > MAX_NAMED ? " and " + (data.size() - MAX_NAMED) + " more" : "");
    }
}
