package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.SystemPaths;

/**
 * Keeps the paths of {@code follow --persist} in the folder {@code NAME.data}, and gives each release a relative link to them. A path stays
 * persisted for as long as that folder has it, so a command that forgets the option does not part an application from its data.
 */
public final class PersistedPaths {

    private static final String STATE_FILE = "persisted.json";

    /** This file in the data folder tells that folder from an empty mount point. The follow's own folder has one too, once the first exists. */
    private static final String MARKER = ".mesh-persist";

    private final ReleaseLink link;

    /** The name of a folder ends in a slash. */
    private final Set<String> typed = new TreeSet<>();

    private final List<String> names;

    /** @param given holds results of {@link #parse} */
    public PersistedPaths(FollowedFolder folder, List<String> given) throws IOException {
        this.link = folder.link();
        if (!given.isEmpty() && !folder.isAtomic()) {
            throw new InstallFailure(
                    InstallFailure.Kind.UNSUPPORTED,
                    "--persist needs --atomic; without --atomic, the files that you add to the folder stay there anyway");
        }
        List<String> stored = List.of(StateFile.read(folder.stateFile(STATE_FILE), String[].class, new String[0]));
        boolean missing = isMissing();
        stored.stream()
                .filter(it -> missing || Files.exists(link.data().resolve(it), NOFOLLOW_LINKS))
                .forEach(typed::add);
        typed.addAll(given);
        if (!typed.equals(Set.copyOf(stored))) {
            StateFile.write(folder.stateFile(STATE_FILE), typed);
        }
        List<String> all =
                typed.stream().map(it -> it.replaceFirst("/$", "")).distinct().toList();
        this.names = all.stream()
                .filter(it -> all.stream().noneMatch(other -> it.startsWith(other + "/")))
                .toList();
    }

    private boolean isMissing() {
        return Files.exists(link.staging().resolve(MARKER))
                && Files.notExists(link.data().resolve(MARKER));
    }

    /** @throws InstallFailure if the data folder has gone, because a release would otherwise begin again with empty data */
    void requirePresent() {
        if (isMissing()) {
            throw new InstallFailure("the application's data in " + link.data()
                    + " is missing; mount or restore that folder. To begin again without the data, create the empty file "
                    + link.data().resolve(MARKER));
        }
    }

    /** Returns a typed path without redundant parts, or nothing unless it names one place within a release. */
    public static Optional<String> parse(String text) {
        List<String> parts = Stream.of(text.strip().split("/"))
                .filter(it -> !it.isEmpty() && !it.equals("."))
                .toList();
        return parts.isEmpty() || parts.contains("..") || text.strip().matches("(?s)[/~].*|.*[*?\\p{Cntrl}].*")
                ? Optional.empty()
                : Optional.of(String.join("/", parts) + (text.strip().endsWith("/") ? "/" : ""));
    }

    /** Returns whether the path is persisted, lies in a persisted folder, or belongs to a persisted database. */
    public boolean covers(String name) {
        return names.stream().anyMatch(it -> covers(it, name));
    }

    private static boolean covers(String persisted, String name) {
        return name.startsWith(persisted)
                && (name.startsWith("/", persisted.length())
                        || Databases.inMovingOrder(persisted).contains(name));
    }

    /** Returns whether a release's folder has a link for each persisted path. */
    boolean areLinkedIn(Path release) throws IOException {
        return linkedIn(release).equals(names);
    }

    private List<String> linkedIn(Path release) throws IOException {
        List<String> linked = new ArrayList<>();
        for (String name : names) {
            if (isLinked(release, name)) {
                linked.add(name);
            }
        }
        return linked;
    }

    private boolean isLinked(Path release, String name) throws IOException {
        return Files.isSymbolicLink(release.resolve(name))
                && link.homeOf(release, name).isEmpty();
    }

    /** Moves into the installed release whatever stays in an older one and is now to be persisted. */
    void gatherIn(LocalTree installed) throws IOException {
        for (String name : names) {
            List<Path> links;
            try (Stream<Path> paths =
                    installed.has(name) ? Files.walk(installed.root().resolve(name)) : Stream.empty()) {
                links = paths.filter(Files::isSymbolicLink).toList();
            }
            for (Path path : links) {
                Optional<Path> home = link.homeOf(installed.root(), SystemPaths.relative(installed.root(), path));
                if (home.filter(Files::isDirectory).isPresent()) {
                    Files.delete(path);
                }
                if (home.isPresent()) {
                    Databases.move(home.get(), path);
                }
            }
        }
    }

    /** Returns a tree whose listing leaves out what has been replaced with links. */
    LocalTree withoutLinked(LocalTree tree) throws IOException {
        List<String> linked = linkedIn(tree.root());
        return new LocalTree(
                tree.root(),
                tree.staging(),
                tree.listing().without(name -> linked.stream().anyMatch(it -> covers(it, name))),
                tree.checked());
    }

    /** Links the paths into a release that has never run. What the release has there becomes the first content of a path that has none. */
    void linkIntoNew(LocalTree tree) throws IOException {
        requirePresent();
        for (String name : names) {
            requireParents(tree, name);
            if (isVacant(name) && isReal(tree, name)) {
                adopt(tree, name);
            }
            replaceWithLink(tree, name);
        }
    }

    /**
     * Links the paths into a release that may have run. A path that has no content yet takes what the application has written there.
     * Where both places have data, nothing is changed.
     *
     * @param others are the folders in which the application may have written instead
     */
    void linkIntoUsed(LocalTree tree, List<LocalTree> others) throws IOException {
        for (String name : names) {
            // A folder above the path may have moved on to a later release, and comes back with its link.
            if (isLinked(tree.root(), name) || liesInMovedFolder(tree, name)) {
                continue;
            }
            requireParents(tree, name);
            Optional<LocalTree> source = Optional.empty();
            for (LocalTree each : isVacant(name)
                    ? Stream.concat(Stream.of(tree), others.stream()).toList()
                    : List.<LocalTree>of()) {
                if (source.isEmpty() && hasWritten(each, name)) {
                    source = Optional.of(each);
                }
            }
            if (source.isEmpty() && isVacant(name) && isReal(tree, name)) {
                source = Optional.of(tree);
            }
            if (source.isPresent()) {
                adopt(source.get(), name);
                replaceWithLink(source.get(), name);
            }
            if (!isLinked(tree.root(), name) && !hasWritten(tree, name)) {
                replaceWithLink(tree, name);
            }
        }
    }

    private boolean liesInMovedFolder(LocalTree tree, String name) throws IOException {
        String parent = LocalTree.parentOf(name);
        return !parent.isEmpty()
                && (liesInMovedFolder(tree, parent)
                        || link.homeOf(tree.root(), parent).isPresent());
    }

    private boolean hasWritten(LocalTree tree, String name) throws IOException {
        ApplicationFiles files = new ApplicationFiles(tree, link.additionsOf(tree.root()));
        CarriedFiles carried = CarriedFiles.of(link, tree.root());
        for (String member : isReal(tree, name) ? Databases.inMovingOrder(name) : List.<String>of()) {
            if (!carried.without(files.written(member)).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isReal(LocalTree tree, String name) {
        return tree.has(name) && !Files.isSymbolicLink(tree.root().resolve(name));
    }

    private boolean isVacant(String name) throws IOException {
        Path place = link.data().resolve(name);
        return !Files.exists(place, NOFOLLOW_LINKS)
                || (FileTrees.isRealFolder(place) && PathUtils.isEmptyDirectory(place));
    }

    private static void requireParents(LocalTree tree, String name) throws IOException {
        for (int end = name.indexOf('/'); end >= 0; end = name.indexOf('/', end + 1)) {
            Path parent = tree.root().resolve(name.substring(0, end));
            if (!Files.exists(parent, NOFOLLOW_LINKS)) {
                Files.createDirectory(parent);
            } else if (!FileTrees.isRealFolder(parent)) {
                throw new InstallFailure("--persist cannot link " + name + ", because " + parent
                        + " is not a folder; name the real path");
            }
        }
    }

    private void adopt(LocalTree tree, String name) throws IOException {
        Path path = tree.root().resolve(name);
        createParentsOf(name);
        if (FileTrees.isRealFolder(link.data().resolve(name))
                && FileTrees.isRealFolder(path)
                && PathUtils.isEmptyDirectory(path)) {
            // The operator may have prepared this folder for the application's user.
            return;
        }
        Databases.move(path, link.data().resolve(name));
    }

    /** The data gets the owner and the restrictions that the releases have. */
    private void createParentsOf(String name) throws IOException {
        if (!Files.exists(link.data())) {
            Files.copy(link.releases(), link.data(), StandardCopyOption.COPY_ATTRIBUTES);
        }
        for (Path marker : List.of(link.data().resolve(MARKER), link.staging().resolve(MARKER))) {
            if (Files.notExists(marker)) {
                DurableFiles.replace(marker, new byte[0]);
            }
        }
        Path parent = link.data().resolve(LocalTree.parentOf(name));
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
    }

    private void replaceWithLink(LocalTree tree, String name) throws IOException {
        Path path = tree.root().resolve(name);
        Path place = link.data().resolve(name);
        createParentsOf(name);
        if (typed.contains(name + "/") && !Files.exists(place, NOFOLLOW_LINKS)) {
            Files.createDirectory(place);
        }
        for (String member : Databases.inMovingOrder(name)) {
            if (tree.has(member)) {
                FileTrees.delete(tree.root().resolve(member));
            }
        }
        Files.createSymbolicLink(path, Objects.requireNonNull(path.getParent()).relativize(place));
        DurableFiles.syncParent(path);
    }
}
