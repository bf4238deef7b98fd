package org.nonos.mesh.platform.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.nonos.mesh.platform.OperatingSystem;

/** Changes the registry through a file, since quotes do not survive as arguments of reg.exe. */
public final class WindowsRegistry {
    private WindowsRegistry() {}

    /** @param lines of a .reg file, without its header */
    public static void change(Programs programs, String... lines) throws IOException, InterruptedException {
        Path file = Files.createTempFile("mesh", ".reg");
        try {
            Files.writeString(
                    file,
                    "\ufeffWindows Registry Editor Version 5.00\r\n\r\n" + String.join("\r\n", lines) + "\r\n",
                    StandardCharsets.UTF_16LE);
            programs.require(OperatingSystem.windowsFile("reg.exe"), "import", file.toString());
        } finally {
            Files.delete(file);
        }
    }

    /** A string value as such a file spells it. */
    public static String string(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
