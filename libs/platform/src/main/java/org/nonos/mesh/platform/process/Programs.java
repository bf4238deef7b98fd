package org.nonos.mesh.platform.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Runs the system's own tools. */
public interface Programs {

    /** @param output standard output and standard error */
    record Result(int status, String output) {}

    /** @throws IOException if there is no such program */
    Result run(List<String> command) throws IOException, InterruptedException;

    /** For programs that print no more than a pipe holds. */
    static Result execute(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (InputStream output = process.getInputStream()) {
            process.getOutputStream().close();
            if (!process.waitFor(Duration.ofMinutes(1))) {
                return new Result(1, "it did not end within a minute; run it by hand to see why");
            }
            return new Result(process.exitValue(), new String(output.readAllBytes(), StandardCharsets.UTF_8).strip());
        } finally {
            process.destroyForcibly();
        }
    }

    /** @throws IOException with its output, if the program fails */
    default void require(String... command) throws IOException, InterruptedException {
        Result result = run(List.of(command));
        if (result.status() != 0) {
            throw new IOException(command[0] + " failed: " + result.output());
        }
    }
}
