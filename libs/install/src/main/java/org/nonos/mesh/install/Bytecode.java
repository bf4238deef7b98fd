package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.FileTrees;

/**
 * Python writes compiled modules into folders named {@code __pycache__} while it runs, and compiles again whatever is missing there.
 * In a release, such files are therefore a cache that may be deleted, and changes to them are not edits.
 */
final class Bytecode {
    private static final String FOLDER = "__pycache__";

    /** Python first writes a file whose name ends in a number, and then renames it. */
    private static final Pattern FILE = Pattern.compile("(?s).+\\.pyc(\\.\\d+)?");

    private Bytecode() {}

    /** Returns whether the path names a folder for bytecode, or a bytecode file in one. */
    static boolean matches(String name) {
        return isFolder(name)
                || (isFolder(LocalTree.parentOf(name)) && FILE.matcher(name).matches());
    }

    private static boolean isFolder(String name) {
        return name.equals(FOLDER) || name.endsWith("/" + FOLDER);
    }

    /** Returns whether the tree has bytecode or nothing at such a path. A link of that name is not bytecode. */
    static boolean isAt(LocalTree tree, String name) throws IOException {
        if (!matches(name)) {
            return false;
        }
        Path path = tree.root().resolve(name);
        boolean usual = tree.isInside(name)
                && (isFolder(name) ? FileTrees.isRealFolder(path) : Files.isRegularFile(path, NOFOLLOW_LINKS));
        return usual || !tree.has(name);
    }

    /** Deletes a file or an empty folder, and returns whether it is gone. */
    static boolean delete(LocalTree tree, String name) throws IOException {
        try {
            if (tree.isInside(name)) {
                Files.deleteIfExists(tree.root().resolve(name));
            }
            return true;
        } catch (FileSystemException notAllowedOrNotEmpty) {
            return false;
        }
    }

    /**
     * Deletes all bytecode that the next release does not have, in its folders and in those of the installed one. Python could
     * otherwise prefer it to a new source file. Returns the folders that have changed.
     */
    static Set<Path> sweep(LocalTree tree, FileListing next) throws IOException {
        Set<String> caches = new HashSet<>(Set.of(FOLDER));
        Stream.of(tree.listing(), next)
                .flatMap(listing -> listing.entries().entrySet().stream())
                .filter(entry -> entry.getValue().equals(FileListing.FOLDER))
                .forEach(entry -> caches.add(entry.getKey() + "/" + FOLDER));
        Set<Path> changed = new HashSet<>();
        for (String cache : caches) {
            Path folder = tree.root().resolve(cache);
            if (!tree.hasFolder(cache) || !Files.isReadable(folder)) {
                continue;
            }
            boolean swept = sweepFolder(tree, cache, next);
            if (!next.entries().containsKey(cache) && delete(tree, cache)) {
                changed.add(folder.getParent());
            } else if (swept) {
                changed.add(folder);
            }
        }
        return changed;
    }

    private static boolean sweepFolder(LocalTree tree, String cache, FileListing next) throws IOException {
        boolean swept = false;
        try (Stream<Path> files = Files.list(tree.root().resolve(cache))) {
            for (Path file : files.toList()) {
                String name = cache + "/" + file.getFileName();
                String shipped = next.entries().get(name);
                if (isAt(tree, name) && (shipped == null || !shipped.equals(FileListing.fingerprint(file)))) {
                    swept |= delete(tree, name);
                }
            }
        }
        return swept;
    }
}
