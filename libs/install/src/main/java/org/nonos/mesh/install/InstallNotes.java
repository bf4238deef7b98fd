package org.nonos.mesh.install;

import java.util.function.Consumer;

/** Takes the lines with which the installer tells of a side effect. They go to the log, unless the program has a terminal for them. */
public final class InstallNotes {
    private static volatile Consumer<String> sink =
            line -> System.getLogger(InstallNotes.class.getName()).log(System.Logger.Level.WARNING, line);

    private InstallNotes() {}

    /** Sends all later lines of this process there. */
    public static void sendTo(Consumer<String> lines) {
        sink = lines;
    }

    static void add(String line) {
        sink.accept(line);
    }
}
