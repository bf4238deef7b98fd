package org.nonos.mesh.platform.process;

import org.nonos.mesh.platform.OperatingSystem;

/** Runs a command line that the local user has written. */
public final class UserShell {

    private UserShell() {}

    /** Returns a process that gives the line to {@code /bin/sh}, or on Windows to {@code cmd.exe}. */
    public static ProcessBuilder command(String line) {
        return OperatingSystem.isWindows()
                ? new ProcessBuilder(OperatingSystem.windowsFile("cmd.exe"), "/d", "/s", "/c", "\"" + line + "\"")
                : new ProcessBuilder("/bin/sh", "-c", line);
    }

    /**
     * Returns a stranger's text as the value of an environment variable. {@code cmd.exe} interprets what {@code %NAME%} expands to, even
     * between quotes if the value has one, so on Windows its special characters become underscores.
     */
    public static String inert(String text) {
        return OperatingSystem.isWindows() ? inertForCmd(text) : text;
    }

    static String inertForCmd(String text) {
        return text.replaceAll("[&|<>^()%!\"\\p{Cntrl}]", "_");
    }
}
