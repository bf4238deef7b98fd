package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.MeshCtl;

/** What came of a command. */
public record Typed(int status, String out, String err) {

    /** Runs {@code mesh WORDS} for the node of this data folder, in this JVM. */
    static Typed mesh(Path data, Object... words) {
        List<String> all = new ArrayList<>(Stream.of(words).map(String::valueOf).toList());
        all.add(all.contains("--") ? all.indexOf("--") : all.size(), "--data=" + data);
        return StandardStreams.capture(() -> MeshCtl.run(all.toArray(String[]::new)));
    }

    /** The same in a process of its own. */
    static Typed launcher(Path data, Object... words) throws IOException {
        ProcessBuilder command = new ProcessBuilder("../mesh");
        command.environment()
                .putAll(Map.of("MESH_DATADIR", data.toString(), "JAVA_HOME", System.getProperty("java.home")));
        return run(command, words);
    }

    public static Typed other(Object... words) throws IOException {
        return run(new ProcessBuilder(), words);
    }

    private static Typed run(ProcessBuilder command, Object... words) throws IOException {
        Stream.of(words).map(String::valueOf).forEach(command.command()::add);
        Process process = command.start();
        String out = new String(process.getInputStream().readAllBytes(), UTF_8);
        String err = new String(process.getErrorStream().readAllBytes(), UTF_8);
        return new Typed(process.onExit().join().exitValue(), out, err);
    }

    /** Standard output of a command that must have succeeded. */
    public String done() {
        assertThat(status).as(toString()).isZero();
        return out.strip();
    }

    /** Standard error of a command that must have failed. */
    public String refused() {
        assertThat(status).as(toString()).isNotZero();
        return err;
    }

    /** The first that it printed. */
    String id() {
        return Pattern.compile("[0-9a-f]{64}")
                .matcher(done() + err)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }
}
