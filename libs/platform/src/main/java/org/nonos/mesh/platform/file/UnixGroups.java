package org.nonos.mesh.platform.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Reads and changes the groups of files. A change does nothing if the disk has no groups, or if this user may not give a file to that
 * group. No change follows a symbolic link.
 */
public final class UnixGroups {
    private static final String GROUP = "unix:gid";
    private static final String MODE = "unix:mode";
    private static final int SETGID = 02000;
    private static final int PERMISSIONS = 07777;

    private UnixGroups() {}

    private static boolean existFor(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /** Returns the group that a setgid folder gives to new files, and nothing for any other path. */
    public static OptionalInt inheritedIn(Path folder) throws IOException {
        return existFor(folder) && Files.isDirectory(folder) && ((int) Files.getAttribute(folder, MODE) & SETGID) != 0
                ? OptionalInt.of((int) Files.getAttribute(folder, GROUP))
                : OptionalInt.empty();
    }

    /** Gives a file the group of the file that it is about to replace. */
    public static void copy(Path old, Path file) throws IOException {
        if (existFor(file)) {
            set(file, of(old));
        }
    }

    /** Gives a file or a whole tree the group and the setgid bits that it would have if it had been created in the folder. */
    public static void inherit(Path tree, Path folder) throws IOException {
        OptionalInt group = inheritedIn(folder);
        if (group.isEmpty() || group.equals(inheritedIn(Objects.requireNonNull(tree.getParent())))) {
            return;
        }
        try (Stream<Path> paths = Files.walk(tree)) {
            for (Path path : paths.toList()) {
                if (set(path, group.getAsInt()) && FileTrees.isRealFolder(path)) {
                    makeSetgid(path);
                }
            }
        }
    }

    /** Makes a folder give its group to new files. */
    public static void makeSetgid(Path folder) throws IOException {
        int mode = (int) Files.getAttribute(folder, MODE, NOFOLLOW_LINKS);
        if ((mode & SETGID) == 0) {
            change(folder, MODE, (mode & PERMISSIONS) | SETGID);
        }
    }

    private static int of(Path path) throws IOException {
        return (int) Files.getAttribute(path, GROUP, NOFOLLOW_LINKS);
    }

    private static boolean set(Path path, int group) throws IOException {
        return of(path) == group || change(path, GROUP, group);
    }

    private static boolean change(Path path, String attribute, int value) throws IOException {
        try {
            Files.setAttribute(path, attribute, value, NOFOLLOW_LINKS);
            return true;
        } catch (FileSystemException notAllowed) {
            return false;
        }
    }
}
