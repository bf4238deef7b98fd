package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.ctl.client.ExitCode;

/** A node follows a shared folder, and a command in another process writes it. */
class SharedFollowIT {

    @TempDir
    Path work;

    private Optional<Process> command = Optional.empty();

    @AfterEach
    void stopCommand() throws IOException, InterruptedException {
        if (command.isPresent()) {
            command.get().destroyForcibly().waitFor();
            System.out.println(Files.readString(work.resolve("log")));
        }
    }

    @Test
    void theNodeBringsEachVersionAndListsNothingOfTheFolder() throws Exception {
        try (TestMesh mesh = TestMesh.of(2).processes(2).start()) {
            mesh.awaitLinked();
            TestNode owner = mesh.node(1);
            TestNode reader = mesh.node(2);
            reader.mesh("name", "add", "alice", share(owner, "first")).done();
            follow(reader, "alice", "--exec=! grep -q bad \"$MESH_OUTPUT/note\"");
            awaitNote("first");

            share(owner, "bad");
            awaitNote("bad");
            until(() -> follows(reader).getFirst().problem() != null);
            until(() -> job(reader).problem().contains("--exec"));
            FollowJson listed = follows(reader).getFirst();
            assertThat(listed.name())
                    .isEqualTo(FollowJson.folderName(job(reader).jobId()));
            assertThat(listed.problem()).contains("mesh service jobs").doesNotContain("--exec");
            assertThat(listed.wanted()).isNull();
            assertThat(listed.running()).isNull();
            assertThat(listed.previous()).isNull();

            reader.restart();
            mesh.awaitLinked();
            share(owner, "after the restart");
            awaitNote("after the restart");
            until(() -> follows(reader).getFirst().knownState() == FollowJson.State.CURRENT);

            owner.mesh("withdraw", "notes").done();
            assertThat(command.orElseThrow().waitFor(TestMesh.LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(command.orElseThrow().exitValue()).isEqualTo(ExitCode.NOT_FOUND);
            assertThat(follows(reader)).isEmpty();
            assertThat(reader.client().list(JobApi.list())).isEmpty();
        }
    }

    @Test
    void aKeptFollowGoesOnUntilItIsStoppedByItsListedName() throws Exception {
        // A node in this JVM starts no process for its jobs, so the test does.
        try (TestMesh mesh = TestMesh.of(2).start()) {
            mesh.awaitLinked();
            TestNode reader = mesh.node(2);
            reader.mesh("follow", share(mesh.node(1), "first"), "-o", work.resolve("copy"), "--keep")
                    .done();
            start("run-jobs", "--data=" + reader.folder());

            share(mesh.node(1), "second");
            awaitNote("second");
            until(() -> job(reader).kept() && job(reader).version().equals("1.2"));

            reader.mesh("capsule", "stop", follows(reader).getFirst().name()).done();
            until(() -> follows(reader).isEmpty()
                    && reader.client().list(JobApi.list()).findAny().isEmpty());
        }
    }

    @Test
    void aTemporaryNodeFollowsALinkOfAnotherMeshUntilTheOwnNodeReachesIt() throws Exception {
        try (TestMesh theirs = TestMesh.of(1).settings("--mesh.realm=both").start();
                TestMesh ours = TestMesh.of(1)
                        .settings("--mesh.realm=both")
                        .allProcesses()
                        .start()) {
            TestNode owner = theirs.node(1);
            TestNode reader = ours.node(1);
            follow(reader, share(owner, "first", "--invite"), "--dial");
            awaitNote("first");
            share(owner, "second");
            awaitNote("second");
            assertThat(command.orElseThrow().children()).hasSize(1);
            assertThat(follows(reader)).isEmpty();
            until(() -> job(reader).version().equals("1.2"));

            reader.mesh("join", owner.mesh("invite").done()).done();
            until(() -> !follows(reader).isEmpty());
            until(() -> command.orElseThrow().children().findAny().isEmpty());
            share(owner, "third");
            awaitNote("third");
        }
    }

    private String share(TestNode owner, String note, String... options) throws IOException {
        Path source = Files.createDirectories(work.resolve("source"));
        Files.writeString(source.resolve("note"), note);
        return owner.mesh(Stream.concat(Stream.of("share", source.toString(), "--as", "notes"), Stream.of(options))
                        .toArray())
                .done();
    }

    private void follow(TestNode node, String target, String option) throws IOException {
        start("follow", target, "--data=" + node.folder(), "--output=" + work.resolve("copy"), option);
    }

    private void start(String... words) throws IOException {
        command = Optional.of(new ProcessBuilder(
                        Stream.concat(Stream.of("../mesh"), Stream.of(words)).toList())
                .redirectErrorStream(true)
                .redirectOutput(work.resolve("log").toFile())
                .start());
    }

    private void awaitNote(String text) {
        Path note = work.resolve("copy/note");
        until(() -> Files.exists(note) && Files.readString(note).equals(text));
    }

    private void until(Callable<Boolean> condition) {
        await().atMost(TestMesh.LIMIT)
                .failFast(() -> !command.orElseThrow().isAlive())
                .until(condition);
    }

    private static List<FollowJson> follows(TestNode node) {
        return node.client().send(FollowApi.list()).items();
    }

    private static JobJson job(TestNode node) {
        return node.client().list(JobApi.list()).findFirst().orElseThrow();
    }
}
