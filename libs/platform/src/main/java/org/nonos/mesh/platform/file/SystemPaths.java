package org.nonos.mesh.platform.file;

import java.nio.file.Path;

/** How the system spells paths, and those that it gives a meaning. */
public final class SystemPaths {
    /** Leads to whatever the shell has opened; on Windows, to nothing. */
    public static final Path STANDARD_INPUT = Path.of("/dev/stdin");

    public static final Path STANDARD_OUTPUT = Path.of("/dev/stdout");

    private SystemPaths() {}

    public static boolean isWindows(Path path) {
        return path.getFileSystem().getSeparator().equals("\\");
    }

    /** With slashes, as zones, archives and patterns spell it. */
    public static String text(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/");
    }

    /** The {@link #text} of a path relative to a folder. */
    public static String relative(Path folder, Path path) {
        return text(folder.relativize(path));
    }

    /** Whether it stands for a file that this process has open. */
    public static boolean isDescriptor(Path path) {
        return isBelow(path, "/dev/fd") || isBelow(path, "/proc/self/fd") || path.equals(STANDARD_INPUT);
    }

    /** Whether the name alone says that it cannot be replaced by a file. */
    public static boolean isDevice(Path path) {
        return isWindows(path)
                ? path.toString().equalsIgnoreCase("NUL")
                : (isBelow(path, "/dev") && path.getNameCount() == 2)
                        || isBelow(path, "/dev/fd")
                        || isBelow(path, "/proc");
    }

    /** Such a file has no meaningful size or time. */
    public static boolean isKernelFile(Path path) {
        return isBelow(path, "/proc") || isBelow(path, "/sys");
    }

    private static boolean isBelow(Path path, String folder) {
        return !isWindows(path) && path.startsWith(folder);
    }
}
