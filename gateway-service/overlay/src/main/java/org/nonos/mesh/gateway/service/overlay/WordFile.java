package org.nonos.mesh.gateway.service.overlay;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.nonos.mesh.kit.store.DataFolder;

/** A short list in a file of the gateway's, one word a line. */
record WordFile(Path file) {

    private static final int MAX_BYTES = 1 << 20;

    List<String> read() {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw DataFolder.unusable(file + " cannot be read", e, file);
        }
    }

    /** Durable when it returns. */
    void write(Collection<String> words) {
        DataFolder.replacePrivateFile(file, (String.join("\n", words) + "\n").getBytes(StandardCharsets.US_ASCII));
    }
}
