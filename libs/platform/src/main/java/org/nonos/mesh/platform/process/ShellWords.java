package org.nonos.mesh.platform.process;

import org.nonos.mesh.platform.OperatingSystem;

/** Quoting for this system's command lines. */
public final class ShellWords {
    private ShellWords() {}

    /** One word for sh, or on Windows a path or address for cmd.exe, where a backslash would escape the closing quote. */
    public static String quote(String word) {
        return OperatingSystem.isWindows()
                ? '"' + word + (word.endsWith("\\") ? "\\" : "") + '"'
                : "'" + word.replace("'", "'\\''") + "'";
    }

    /** A command line as one argument of a {@link ProcessBuilder}, which on Windows does not escape quotes. */
    public static String asArgument(String line) {
        return OperatingSystem.isWindows() ? line.replaceAll("(\\\\*)\"", "$1$1\\\\\"") : line;
    }
}
