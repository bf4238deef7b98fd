package org.nonos.mesh.platform.desktop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.nonos.mesh.platform.process.Programs;

/** A desktop entry of freedesktop.org. The .deb installs the same file for all users. */
record XdgMenuEntry(Path dataHome, Programs programs) implements MenuEntry {
    private static final String NAME = "sovereign-mesh.desktop";

    @Override
    public void install(List<String> mesh) throws IOException, InterruptedException {
        // Through env, since GLib looks for the program before it has unescaped a percent sign.
        String exec = mesh.stream().map(XdgMenuEntry::quote).collect(Collectors.joining(" ", "Exec=env ", ""));
        try (InputStream entry = Objects.requireNonNull(getClass().getResourceAsStream(NAME))) {
            Files.writeString(
                    Files.createDirectories(folder()).resolve(NAME),
                    new String(entry.readAllBytes(), UTF_8).replace("Exec=mesh", exec));
        }
        try {
            programs.require("xdg-mime", "default", NAME, "x-scheme-handler/mesh");
        } catch (IOException e) {
            throw new IOException("the menu entry is there, but links need a working xdg-utils: " + e.getMessage(), e);
        }
    }

    /** Escaped twice: as an argument, then as a value. */
    private static String quote(String word) {
        return '"'
                + word.replaceAll("[\"`$\\\\]", "\\\\$0")
                        .replace("\\", "\\\\")
                        .replace("\n", "\\n")
                        .replace("%", "%%")
                + '"';
    }

    @Override
    public void remove() throws IOException {
        Files.deleteIfExists(folder().resolve(NAME));
    }

    private Path folder() {
        return dataHome.resolve("applications");
    }
}
