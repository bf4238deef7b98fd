package org.nonos.mesh.platform.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;

/** The node's output, on systems without a journal: a file of bounded size, and its predecessor. */
record ServiceLog(Path file) {
    static final int MAX_BYTES = 4 << 20;
    private static final int RECENT_LINES = 10;

    /** Until the output ends. */
    void copy(InputStream output) {
        try (output) {
            byte[] buffer = new byte[8_192];
            for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
                append(Arrays.copyOf(buffer, count));
            }
        } catch (IOException e) {
            // The process has ended.
        }
    }

    void append(byte[] bytes) {
        try {
            if (Files.exists(file) && Files.size(file) + bytes.length > MAX_BYTES) {
                rotate();
            }
            Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            // A full disk must not stop the node.
        }
    }

    /** Copies, since Windows renames no file that a viewer has open. */
    void rotate() throws IOException {
        if (Files.exists(file)) {
            Files.copy(file, file.resolveSibling(file.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
            Files.write(file, new byte[0]);
        }
    }

    List<String> recent() {
        try {
            return new String(Files.readAllBytes(file), UTF_8)
                    .lines().toList().reversed().stream()
                            .limit(RECENT_LINES)
                            .toList()
                            .reversed();
        } catch (IOException e) {
            return List.of();
        }
    }
}
