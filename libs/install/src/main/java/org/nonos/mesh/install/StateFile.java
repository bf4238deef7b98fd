package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileSync;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes the JSON files in which a followed folder keeps its state. */
final class StateFile {
    private StateFile() {}

    static <T> T read(Path file, Class<T> type, T ifMissing) {
        try {
            return Files.exists(file) ? JsonMapper.shared().readValue(file, type) : ifMissing;
        } catch (JacksonException e) {
            throw new InstallFailure(InstallFailure.Kind.DAMAGED, file + " is damaged; follow into a new folder");
        }
    }

    /** Replaces the file atomically and durably. */
    static void write(Path file, Object state) throws IOException {
        Path part = file.resolveSibling("listing.part");
        Files.write(part, JsonMapper.shared().writeValueAsBytes(state));
        DurableFiles.sync(part);
        DurableFiles.rename(part, file);
        FileSync.all(List.of(Objects.requireNonNull(file.getParent())));
    }
}
