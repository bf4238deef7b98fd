package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.SystemPaths;

/**
 * Finds what an application has added to a release's folder, or has changed there. The follow owns only what the release lists, what
 * {@code --check} has built, and Python's {@link Bytecode}.
 */
final class ApplicationFiles {

    private final LocalTree tree;
    private final Set<String> built = new HashSet<>();
    private final FileTime builtAt;

    /** @param additions is the file that lists what {@code --check} has added; its time says when the check has ended */
    ApplicationFiles(LocalTree tree, Path additions) throws IOException {
        this.tree = tree;
        for (String name : StateFile.read(additions, String[].class, new String[0])) {
            String each = name;
            while (!each.isEmpty() && !tree.listing().entries().containsKey(each) && built.add(each)) {
                each = LocalTree.parentOf(each);
            }
        }
        this.builtAt = built.isEmpty() ? FileTime.fromMillis(0) : Files.getLastModifiedTime(additions);
    }

    /**
     * Returns whether a path of the release, which is no longer intact, was changed by a program. The path is otherwise missing or has decayed.
     *
     * @param tree has the stamps that the files got at their installation
     */
    static boolean wasChanged(LocalTree tree, String name) throws IOException {
        if (!tree.isInside(name)) {
            // What is missing below a link or a file shares the fate of that link or file.
            String parent = LocalTree.parentOf(name);
            return !parent.isEmpty() && wasChanged(tree, parent);
        }
        if (!tree.has(name)) {
            // A journal of the release would corrupt a database that has moved on.
            String database = Databases.mainFile(name);
            return !database.equals(name) && tree.has(database) && !tree.isOurs(database);
        }
        // A write changes a file's time, whereas a failing disk does not.
        BasicFileAttributes found =
                Files.readAttributes(tree.root().resolve(name), BasicFileAttributes.class, NOFOLLOW_LINKS);
        return !found.isRegularFile()
                || !LocalTree.stamp(found).equals(tree.listing().stamps().get(name));
    }

    /** Returns the application's paths. A folder stands for all that it contains, and an SQLite database stands for its journals. */
    SortedSet<String> topmost() throws IOException {
        SortedSet<String> found = new TreeSet<>();
        Deque<String> folders = new ArrayDeque<>(List.of(""));
        while (!folders.isEmpty()) {
            for (String name : children(tree.root(), folders.pop())) {
                Path path = tree.root().resolve(name);
                boolean listed = tree.listing().entries().containsKey(name);
                if (Bytecode.matches(name)) {
                    continue;
                }
                if (listed ? tree.stateOf(name) == LocalTree.State.KEPT : !isAsBuilt(name)) {
                    Optional<String> database = Databases.ownerOf(tree.root(), name);
                    if (database.isEmpty()
                            || (!name.endsWith(Databases.INDEX_SUFFIX) && Databases.isActiveJournal(path))) {
                        found.add(database.orElse(name));
                    }
                } else if (!tree.listing().stamps().containsKey(name) && FileTrees.isRealFolder(path)) {
                    folders.push(name);
                }
            }
        }
        return found;
    }

    /** Returns the paths in a folder of a release. A folder that cannot be read has none. */
    static List<String> children(Path root, String folder) {
        String prefix = folder.isEmpty() ? "" : folder + "/";
        return Stream.of(
                        Objects.requireNonNullElse(root.resolve(folder).toFile().list(), new String[0]))
                .map(prefix::concat)
                .toList();
    }

    /** Returns whether {@code --check} has made the path, and nothing has written to it since. */
    boolean isAsBuilt(String name) throws IOException {
        if (!built.contains(name) || !tree.has(name)) {
            return false;
        }
        BasicFileAttributes found =
                Files.readAttributes(tree.root().resolve(name), BasicFileAttributes.class, NOFOLLOW_LINKS);
        return found.isDirectory() || found.lastModifiedTime().compareTo(builtAt) <= 0;
    }

    /** Returns the application's regular files at or below a path, together with the folders that cannot be read. */
    List<String> written(String top) throws IOException {
        return below(top, BasicFileAttributes::isRegularFile);
    }

    /** Returns all files and links that the release does not have in this form. */
    List<String> additions() throws IOException {
        return below("", _ -> true);
    }

    private List<String> below(String top, Predicate<BasicFileAttributes> counts) throws IOException {
        List<String> local = new ArrayList<>();
        Files.walkFileTree(tree.root().resolve(top), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String name = SystemPaths.relative(tree.root(), file);
                if (counts.test(attributes)
                        && !Bytecode.matches(name)
                        && !isAsBuilt(name)
                        && tree.stateOf(name) == LocalTree.State.KEPT) {
                    local.add(name);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                if (failure instanceof AccessDeniedException) {
                    local.add(SystemPaths.relative(tree.root(), file));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return local.stream().sorted().toList();
    }
}
