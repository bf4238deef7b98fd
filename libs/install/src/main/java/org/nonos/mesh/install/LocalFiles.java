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
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.nonos.mesh.platform.file.SystemPaths;

/**
 * Tells an application's data from the other things that are written into a release's folder. A program can write any file without
 * leaving a trace of who it is, so only code, logs and the products of {@code --check} are taken for something else.
 */
final class LocalFiles {

    private static final Set<String> CODE_ENDINGS = Set.of(
            "js cjs mjs jsx ts cts mts tsx map css htm html wasm py pyi rb php pl pm lua sh bash jar war class so dylib dll exe node"
                    .split(" "));

    private static final Pattern DIAGNOSTIC =
            Pattern.compile("(?s)(.*/)?([^/]*\\.log(\\.\\d+)?(\\.gz)?|[^/]*\\.pid|nohup\\.out|core(\\.\\d+)?)");

    private final LocalTree tree;
    private final Set<String> built;
    private final FileTime builtAt;

    /** @param additions is the file that lists what {@code --check} has added; its time says when the check has ended */
    LocalFiles(LocalTree tree, Path additions) throws IOException {
        this.tree = tree;
        this.built = Set.copyOf(List.of(StateFile.read(additions, String[].class, new String[0])));
        this.builtAt = built.isEmpty() ? FileTime.fromMillis(0) : Files.getLastModifiedTime(additions);
    }

    /** Returns whether the file is one that programs run or serve, and do not write. Some builds make every file executable, so that bit counts only without an ending. */
    static boolean isCode(String name, boolean executable) {
        int start = name.lastIndexOf('/') + 1;
        int dot = name.lastIndexOf('.');
        return dot < start
                ? executable
                : CODE_ENDINGS.contains(name.substring(dot + 1).toLowerCase(Locale.ROOT))
                        || name.indexOf(".so.", start) >= 0;
    }

    /** Returns whether the file is a log, a core dump or the record of a process's id. */
    static boolean isDiagnostic(String name) {
        return DIAGNOSTIC.matcher(name).matches();
    }

    /**
     * Returns whether a path of the release, which is no longer intact, may now belong to the application's data. No repair touches such a path.
     *
     * @param tree has the stamps that the files got at their installation
     */
    static boolean mayBeData(LocalTree tree, String name) throws IOException {
        Path path = tree.root().resolve(name);
        if (!tree.isInside(name)) {
            // What is missing below a link or a file shares the fate of that link or file.
            String parent = LocalTree.parentOf(name);
            return !parent.isEmpty() && mayBeData(tree, parent);
        }
        if (!tree.has(name)) {
            // A journal of the release would corrupt a database that has moved on.
            String database = Databases.mainFile(name);
            return !database.equals(name) && tree.has(database) && !tree.isOurs(database);
        }
        BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
        if (found.isRegularFile() && Databases.isDatabase(path)) {
            return true;
        }
        // A write changes a file's time, whereas a failing disk does not.
        boolean decayed = found.isRegularFile()
                && LocalTree.stamp(found).equals(tree.listing().stamps().get(name));
        boolean code = isCode(
                        name,
                        FileListing.EXECUTABLE.equals(tree.listing().origins().get(name)))
                || tree.listing().isLink(name);
        return found.isDirectory() || !(code || decayed);
    }

    /** Returns the paths that hold data, in the form that {@code --persist} takes. A folder of data stands for all that it contains. */
    SortedSet<String> data(Predicate<String> ignored) throws IOException {
        Predicate<String> counts = name -> !Bytecode.matches(name) && !isDiagnostic(name) && !ignored.test(name);
        List<String> found = new ArrayList<>();
        List<String> folders = new ArrayList<>(List.of(""));
        // Most files of a large release are code, which need not be looked at.
        Predicate<String> mayChange = name -> !isCode(name, false)
                || FileListing.FOLDER.equals(tree.listing().entries().get(name));
        for (Map.Entry<String, LocalTree.State> entry : tree.survey(mayChange).entrySet()) {
            String name = entry.getKey();
            if (entry.getValue() == LocalTree.State.KEPT && counts.test(name) && mayBeData(tree, name)) {
                found.add(name);
            } else if (entry.getValue() == LocalTree.State.INTACT
                    && FileListing.FOLDER.equals(tree.listing().entries().get(name))) {
                folders.add(name + "/");
            }
        }
        for (String folder : folders) {
            // Listing the names reads no attributes, which keeps this search quick in a large release.
            for (String child : Objects.requireNonNullElse(
                    tree.root().resolve(folder).toFile().list(), new String[0])) {
                if (!tree.listing().entries().containsKey(folder + child)
                        && !written(folder + child, counts, 1).isEmpty()) {
                    found.add(folder + child);
                }
            }
        }
        return shortened(found);
    }

    private SortedSet<String> shortened(List<String> names) {
        Set<String> withFiles = new HashSet<>(Set.of(""));
        (names.isEmpty() ? Map.<String, String>of() : tree.listing().entries()).forEach((name, fingerprint) -> {
            // A file such as .gitkeep only holds the place of an empty folder.
            if (!fingerprint.equals(FileListing.FOLDER) && !name.startsWith(".", name.lastIndexOf('/') + 1)) {
                String parent = LocalTree.parentOf(name);
                while (withFiles.add(parent)) {
                    parent = LocalTree.parentOf(parent);
                }
            }
        });
        SortedSet<String> paths = new TreeSet<>();
        for (String name : names) {
            String top = name;
            while (!withFiles.contains(LocalTree.parentOf(top))) {
                top = LocalTree.parentOf(top);
            }
            paths.add(
                    Files.isDirectory(tree.root().resolve(top))
                            ? top + "/"
                            : Databases.mainFile(top.replaceFirst("-shm$", "-wal")));
        }
        return paths;
    }

    /** Returns the regular files that were added or edited at or below a path, apart from bytecode and from what is as the check has left it. */
    List<String> written(String top) throws IOException {
        return written(top, name -> !Bytecode.matches(name), Integer.MAX_VALUE);
    }

    private List<String> written(String top, Predicate<String> counts, int limit) throws IOException {
        List<String> local = new ArrayList<>();
        Files.walkFileTree(tree.root().resolve(top), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String name = SystemPaths.relative(tree.root(), file);
                if (attributes.isRegularFile()
                        && counts.test(name)
                        && !(built.contains(name)
                                && attributes.lastModifiedTime().compareTo(builtAt) <= 0)
                        && tree.stateOf(name) == LocalTree.State.KEPT) {
                    local.add(name);
                }
                return local.size() < limit ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                // A folder that only the application's user can read probably holds its data.
                if (failure instanceof AccessDeniedException && counts.test(SystemPaths.relative(tree.root(), file))) {
                    local.add(SystemPaths.relative(tree.root(), file));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return local.stream().sorted().toList();
    }
}
