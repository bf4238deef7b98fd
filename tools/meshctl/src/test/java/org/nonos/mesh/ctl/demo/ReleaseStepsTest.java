package org.nonos.mesh.ctl.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers the parts that need no node. The script tests/packages/run runs the whole demo. */
class ReleaseStepsTest {

    @TempDir
    Path home;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);

    @Test
    @Tag("slow")
    void thePrintedCommandsReallyMakeThePolicy() throws IOException {
        Path folder = Files.createDirectory(home.resolve("with a space"));
        try (DemoMesh mesh = new DemoMesh(home, 5, false);
                DemoShell shell = new DemoShell(folder, out)) {
            new ReleaseSteps(mesh, shell, out, new Waiting(out, false)).makePolicy();
        }

        String policy = Files.readAllLines(folder.resolve("commands.log")).stream()
                .filter(line -> line.startsWith("approved:"))
                .findFirst()
                .orElseThrow();
        assertThat(printed.toString(UTF_8)).contains("ann$ mesh approval key ann.key", policy);
    }

    @Test
    void aFailedCommandEndsTheDemoWithItsReason() throws IOException {
        Files.createFile(home.resolve("taken"));
        PrintStream before = System.err;
        try (DemoShell shell = new DemoShell(home, out)) {
            assertThatThrownBy(shell.type("ann", "approval key ./taken")::succeed)
                    .hasMessageContainingAll("status 1", "a key is never replaced");
        }
        assertThat(System.err).isSameAs(before);
    }

    @Test
    void aMixtureOfTwoVersionsCountsAsNeither() throws IOException {
        DemoRelease first = new DemoRelease(1);
        assertThat(first.isIn(home)).isFalse();
        first.writeTo(home);
        assertThat(first.isIn(home)).isTrue();

        Files.writeString(home.resolve("version.txt"), "2\n");

        assertThat(first.isIn(home)).isFalse();
        assertThat(new DemoRelease(2).isIn(home)).isFalse();
    }
}
