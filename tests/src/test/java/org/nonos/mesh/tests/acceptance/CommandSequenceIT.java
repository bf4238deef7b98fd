package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sequences of everyday commands. Commands and nodes run in this JVM. */
class CommandSequenceIT {

    @AutoClose
    private static TestMesh mesh;

    private static TestNode owner;
    private static TestNode friend;

    @TempDir
    Path work;

    @BeforeAll
    static void start() throws IOException {
        mesh = TestMesh.of(2).start();
        mesh.awaitLinked();
        owner = mesh.node(1);
        friend = mesh.node(2);
    }

    @Test
    void whatWasPipedInIsReadUntilItIsWithdrawn() {
        String link = owner.meshWithInput("piped".getBytes(UTF_8), "share", "-").done();
        assertThat(friend.mesh("get", link, "-o", "-").done()).isEqualTo("piped");

        owner.mesh("withdraw", link).done();

        assertThat(friend.mesh("get", link, "-o", "-").refused()).contains("withdrawn");
    }

    @Test
    void aFollowerGetsWhatIsSharedAfterARestore() throws IOException {
        Path notes = Files.createDirectory(work.resolve("notes"));
        Path copy = work.resolve("copy");
        Files.writeString(notes.resolve("today"), "first");
        String link = owner.mesh("share", notes, "--as", "notes").done();
        friend.mesh("follow", link, "--once", "-o", copy).done();
        assertThat(copy.resolve("today")).hasContent("first");
        owner.mesh("backup", work.resolve("backup")).done();

        owner.stop();
        Files.move(owner.folder(), work.resolve("lost"));
        owner.mesh("restore", work.resolve("backup")).done();
        owner.restart();
        mesh.awaitLinked();
        Files.writeString(notes.resolve("today"), "second");
        owner.mesh("share", notes, "--as", "notes").done();

        friend.mesh("follow", link, "--once", "-o", copy).done();
        assertThat(copy.resolve("today")).hasContent("second");
    }
}
