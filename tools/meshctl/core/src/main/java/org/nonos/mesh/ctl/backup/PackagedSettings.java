package org.nonos.mesh.ctl.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.nonos.mesh.platform.file.DurableFiles;

/** Keeps a restored node of the package reading the settings that its operator edits. */
public final class PackagedSettings {
    private static final String FILE = "mesh.properties";

    private PackagedSettings() {}

    /**
     * Replaces the restored settings with a link to those in another folder.
     *
     * @return the place of the restored settings, if they differ from the linked ones
     */
    public static Optional<Path> link(Path data, Path settingsFolder) throws IOException {
        Path restored = data.resolve(FILE);
        Path edited = settingsFolder.resolve(FILE);
        Optional<Path> aside = Optional.empty();
        if (Files.exists(restored) && Files.mismatch(restored, edited) >= 0) {
            aside = Optional.of(data.resolve(FILE + Backup.SET_ASIDE));
            DurableFiles.rename(restored, aside.get());
        }
        Files.deleteIfExists(restored);
        Files.createSymbolicLink(restored, edited);
        return aside;
    }
}
