package org.nonos.mesh.platform.desktop;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.process.Programs;

/** This user's menu entry and handler of {@code mesh:} links. Both run {@code mesh desktop open} in a terminal window. */
public sealed interface MenuEntry permits XdgMenuEntry, WindowsMenuEntry, MacMenuEntry {

    static MenuEntry ofThisSystem() {
        Path home = Path.of(System.getProperty("user.home"));
        return switch (OperatingSystem.current()) {
            case WINDOWS -> new WindowsMenuEntry(folder("APPDATA", home.resolve("AppData/Roaming")), Programs::execute);
            case MACOS -> new MacMenuEntry(home, Programs::execute);
            case LINUX, OTHER ->
                new XdgMenuEntry(folder("XDG_DATA_HOME", home.resolve(".local/share")), Programs::execute);
        };
    }

    private static Path folder(String variable, Path usual) {
        return Optional.ofNullable(System.getenv(variable))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .orElse(usual);
    }

    /** @param mesh the words that start a command */
    void install(List<String> mesh) throws IOException, InterruptedException;

    /** Succeeds if nothing is installed. */
    void remove() throws IOException, InterruptedException;
}
