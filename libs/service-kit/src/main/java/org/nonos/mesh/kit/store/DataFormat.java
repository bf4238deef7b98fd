package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.nonos.mesh.kit.health.OperatorError;

/** The number in each layer's file {@code format}; docs/reference/compatibility.md lists them. A folder without one is of format 3 or older. */
final class DataFormat {
    static final int CURRENT = 5;

    private DataFormat() {}

    /** @throws OperatorError where a later release has written the folder */
    static void claim(Path folder) throws IOException {
        Path file = folder.resolve("format");
        String written = Files.exists(file)
                ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
                : "";
        int format = written.matches("\\d{1,9}") ? Integer.parseInt(written) : 0;
        if (format > CURRENT) {
            throw new OperatorError(
                    "data-format-newer",
                    folder + " has format " + format + " of a later release, but this release reads only formats up to "
                            + CURRENT + "; run that release, or restore a backup from before the upgrade");
        }
        if (format < CURRENT) {
            Files.deleteIfExists(file);
            DataFolder.createPrivateFile(file, (CURRENT + "\n").getBytes(StandardCharsets.US_ASCII));
        }
    }
}
