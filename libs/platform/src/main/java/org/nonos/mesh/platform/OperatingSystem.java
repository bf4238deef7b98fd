package org.nonos.mesh.platform;

import java.util.Objects;

/** The families of systems that are told apart. */
public enum OperatingSystem {
    LINUX,
    MACOS,
    WINDOWS,
    OTHER;

    public static OperatingSystem current() {
        String name = System.getProperty("os.name", "");
        if (name.startsWith("Windows")) {
            return WINDOWS;
        }
        if (name.startsWith("Mac")) {
            return MACOS;
        }
        return name.equals("Linux") ? LINUX : OTHER;
    }

    public static boolean isWindows() {
        return current() == WINDOWS;
    }

    /** The full path of a program or library of Windows, which would look for a bare name in the working folder too. */
    public static String windowsFile(String name) {
        return Objects.requireNonNullElse(System.getenv("SystemRoot"), "C:\\Windows") + "\\System32\\" + name;
    }
}
