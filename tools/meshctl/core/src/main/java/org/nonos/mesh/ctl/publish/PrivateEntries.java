package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.zone.selection.GitIgnores;
import org.nonos.mesh.zone.selection.SelectionRules;

/**
 * Finds what the owner of a folder has kept from other people in ways that this command does not define: with .gitignore, or with a mode
 * that lets nobody else read it. All paths are real ones.
 */
final class PrivateEntries implements AutoCloseable {
    private static final int READ_BY_OTHERS = 0044;
    private static final int READ_BY_OWNER = 0400;

    private final Path root;
    private final boolean share;
    private final Map<Path, GitIgnores> byFolder = new HashMap<>();
    private final List<GitRepository> repositories = new ArrayList<>();
    private @Nullable Boolean modesAreChosen;

    /** Git ignores these entries, which pass because they are named like builds. */
    final SortedSet<String> builds = new TreeSet<>();

    /** @param share whether the folder is shared, and not published */
    PrivateEntries(Path root, boolean share) {
        this.root = root;
        this.share = share;
    }

    /** Judges an entry below the root. The root itself was named by the user, and passes. */
    Optional<Omission> omission(Path path) throws IOException {
        if (path.equals(root)) {
            return Optional.empty();
        }
        GitIgnores git = ignoresIn(Objects.requireNonNull(path.getParent()));
        String name = FolderSelection.nameOf(path);

        boolean folder = Files.isDirectory(path);
        if (git.withholds(name, folder)) {
            return Optional.of(Omission.GIT_IGNORED);
        }
        if (git.letsThrough(name, folder)) {
            builds.add(SystemPaths.relative(root, path) + (folder ? "/" : ""));
        }
        // A link is judged by its target. What even the owner cannot read is a fault, for which readers must not lose
        // their copies.
        return !git.isBuild()
                        && !Files.isSymbolicLink(path)
                        && (UnixModes.of(path) & READ_BY_OWNER) != 0
                        && isOwnerOnly(UnixModes.of(path))
                        && !(folder && GitIgnores.isBuildName(name))
                        && modesAreChosen()
                ? Optional.of(Omission.OWNER_ONLY)
                : Optional.empty();
    }

    private GitIgnores ignoresIn(Path folder) {
        GitIgnores known = byFolder.get(folder);
        if (known == null) {
            known = folder.equals(root)
                    ? ignoresInChosen(folder)
                    : enter(ignoresIn(Objects.requireNonNull(folder.getParent())), folder);
            byFolder.put(folder, known);
        }
        return known;
    }

    private GitIgnores enter(GitIgnores outer, Path folder) {
        GitIgnores inside = outer.enter(FolderSelection.nameOf(folder), () -> patternsOf(folder));
        return inside.isBuild() ? inside : repositoryAt(outer, folder).orElse(inside);
    }

    /** The folders above count up to the top of the repository, and not at all outside one. */
    private GitIgnores ignoresInChosen(Path folder) {
        Path parent = folder.getParent();
        GitIgnores outer = parent != null && !isTop(folder) && isInRepository(parent)
                ? ignoresInChosen(parent)
                : GitIgnores.outside(!share);
        return repositoryAt(outer, folder)
                .orElseGet(() -> outer.enterChosen(FolderSelection.nameOf(folder), () -> patternsOf(folder)));
    }

    private Optional<GitIgnores> repositoryAt(GitIgnores outer, Path folder) {
        if (!isTop(folder)) {
            return Optional.empty();
        }
        Optional<GitRepository> git = GitRepository.open(folder);
        git.ifPresent(repositories::add);
        return Optional.of(
                git.isPresent()
                        ? outer.enterRepository(git.get(), patternsOf(folder))
                        : GitIgnores.outside(!share)
                                .enterChosen(FolderSelection.nameOf(folder), () -> patternsWithoutGit(folder)));
    }

    @Override
    public void close() {
        repositories.forEach(GitRepository::close);
    }

    private static boolean isInRepository(@Nullable Path folder) {
        return folder != null && (isTop(folder) || isInRepository(folder.getParent()));
    }

    private static boolean isTop(Path folder) {
        return Files.exists(folder.resolve(".git"));
    }

    private static GitIgnores.Patterns patternsOf(Path folder) {
        return read(GitIgnores.Patterns.NONE, folder.resolve(GitIgnores.FILE));
    }

    private static GitIgnores.Patterns patternsWithoutGit(Path top) {
        GitIgnores.Patterns global = read(GitIgnores.Patterns.NONE, GlobalIgnoreFile.OF_USER.in(top));
        return read(read(global, top.resolve(".git/info/exclude")), top.resolve(GitIgnores.FILE));
    }

    /** A file that cannot be read is an error, since it may protect something. */
    private static GitIgnores.Patterns read(GitIgnores.Patterns earlier, Path file) {
        if (!Files.isRegularFile(file)) {
            return earlier;
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(SelectionRules.MAX_IGNORE_FILE_BYTES + 1);
            return FolderSelection.checked(() -> earlier.and(file.toString(), content));
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }

    static boolean isOwnerOnly(int mode) {
        return (mode & READ_BY_OTHERS) == 0;
    }

    /**
     * A mode says something about one file only if other files are readable, and if the umask would have made it readable too. Whoever
     * shares a private folder means its private files, whose modes the readers get.
     */
    boolean modesAreChosen() throws IOException {
        if (modesAreChosen == null) {
            modesAreChosen = !(share && isOwnerOnly(UnixModes.of(root)))
                    && !isOwnerOnly(~UnixModes.umask())
                    && hasReadableFile();
        }
        return modesAreChosen;
    }

    /** Hidden files do not count, because a checkout leaves some in the folders of builds. */
    private boolean hasReadableFile() throws IOException {
        class Search extends SimpleFileVisitor<Path> {
            private boolean found;

            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                return folder.equals(root) || counts(folder) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                found = attributes.isRegularFile() && counts(file);
                return found ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }

            private static boolean counts(Path path) throws IOException {
                return !FolderSelection.nameOf(path).startsWith(".") && !isOwnerOnly(UnixModes.of(path));
            }
        }
        Search search = new Search();
        Files.walkFileTree(root, search);
        return search.found;
    }
}
