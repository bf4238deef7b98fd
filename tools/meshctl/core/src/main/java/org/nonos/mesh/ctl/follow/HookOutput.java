package org.nonos.mesh.ctl.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nonos.mesh.platform.file.UnixModes;

/**
 * Collects a hook's output in a file, and remembers its end. A pipe would kill a daemon that the hook leaves behind, as soon as nobody reads
 * it any more. Each run empties the file.
 */
final class HookOutput {

    private static final int TAIL_BYTES = 1_024;

    /** A report's reason has about 400 bytes, and must also say which command has failed. */
    private static final int MAX_CHARS = 280;

    private final Path file;
    private long copiedBytes;

    private HookOutput(Path file) {
        this.file = file;
    }

    /** Returns nothing if the file cannot be made, because a full disk must not keep a service from being started. */
    static Optional<HookOutput> beside(Path processFile) {
        Path file = processFile.resolveSibling(processFile.getFileName() + "-output");
        try {
            Files.write(file, new byte[0]);
            UnixModes.set(file, 0600);
            return Optional.of(new HookOutput(file));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    void collect(ProcessBuilder builder) {
        builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile()));
    }

    /** Copies what the hook has written since the last call. */
    void copyTo(PrintStream out) {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(copiedBytes);
            copiedBytes += in.transferTo(out);
        } catch (IOException _) {
            // Only the copy is lost.
        }
    }

    /** Returns the last lines as one clause without control characters, or an empty text if there are none. */
    String clause() {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - TAIL_BYTES));
            String text = new String(in.readNBytes(TAIL_BYTES), UTF_8)
                    .replaceAll("\\e\\[[0-9;]*m", "")
                    .lines()
                    .map(it -> it.replaceAll("\\p{C}", " ").strip())
                    .filter(it -> !it.isEmpty())
                    .collect(Collectors.joining(" | "));
            return text.isEmpty()
                    ? ""
                    : " (its output ends with: " + text.substring(Math.max(0, text.length() - MAX_CHARS)) + ")";
        } catch (IOException _) {
            return "";
        }
    }
}
