package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class MeshCommandTest {

    private final StringWriter printed = new StringWriter();

    private int run(String... more) {
        String[] arguments = Stream.concat(Stream.of("--nodes=4", "--days=0.005", "--seed=3"), Stream.of(more))
                .toArray(String[]::new);
        return new CommandLine(new MeshCommand())
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed))
                .execute(arguments);
    }

    @Test
    void printsItsSeedAndTheTableForAScenarioSavedOnWindows(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("busy.txt"), "2m Publish 10\r\n", StandardCharsets.UTF_16);
        assertThat(run("--scenario", file.toString())).as("%s", printed).isZero();
        assertThat(printed.toString())
                .startsWith("seed 3")
                .contains("| capsules published | 13 |", "| memory of a node");
    }

    @Test
    void aBrokenInvariantIsExitStatusOne() {
        assertThat(run("--fault=UNTOLD_RING")).isEqualTo(1);
        assertThat(printed.toString()).contains("**broken**");
    }

    @Test
    void aShareAboveOneIsRefused() {
        assertThat(run("--nat=30")).isEqualTo(2);
        assertThat(printed.toString()).startsWith("--nat and --loss take a share");
    }
}
