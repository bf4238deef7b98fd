package org.nonos.mesh.platform.desktop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.nonos.mesh.platform.process.Programs;
import org.nonos.mesh.platform.process.WindowsRegistry;

/** A URL protocol in the user's registry, and a shortcut to the empty link in the Start menu. */
record WindowsMenuEntry(Path appData, Programs programs) implements MenuEntry {
    private static final String KEY = "HKEY_CURRENT_USER\\Software\\Classes\\mesh";
    private static final String SHORTCUT = "Sovereign Mesh.url";

    @Override
    public void install(List<String> mesh) throws IOException, InterruptedException {
        String command =
                mesh.stream().map(word -> '"' + word.replace("%", "%%") + "\" ").collect(Collectors.joining())
                        + "desktop open -- \"%1\"";
        WindowsRegistry.change(
                programs,
                "[" + KEY + "]",
                "@=\"URL:Sovereign Mesh\"",
                "\"URL Protocol\"=\"\"",
                "",
                "[" + KEY + "\\shell\\open\\command]",
                "@=" + WindowsRegistry.string(command));
        Files.writeString(Files.createDirectories(menu()).resolve(SHORTCUT), "[InternetShortcut]\r\nURL=mesh:\r\n");
    }

    @Override
    public void remove() throws IOException, InterruptedException {
        WindowsRegistry.change(programs, "[-" + KEY + "]");
        Files.deleteIfExists(menu().resolve(SHORTCUT));
    }

    private Path menu() {
        return appData.resolve("Microsoft/Windows/Start Menu/Programs");
    }
}
