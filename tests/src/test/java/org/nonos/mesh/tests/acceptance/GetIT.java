package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.peer.PeerApi;

/** Somebody without a node gets a folder from a lone node of another realm. */
class GetIT {

    @TempDir
    Path work;

    @Test
    void aTemporaryNodeGetsTheLinkAndEndsWithItsCommand() throws IOException {
        Path folder = Files.createDirectory(work.resolve("photos"));
        Path scratch = Files.createDirectory(work.resolve("tmp"));
        Typed.other(
                        "sh",
                        "-c",
                        "cd \"$0\" && mkdir empty && seq 100000 >\"$(printf 'gr\\303\\266\\303\\237e')\"",
                        folder)
                .done();
        try (TestMesh mesh = TestMesh.of(1).start()) {
            Typed shared = mesh.node(1).mesh("share", folder, "--invite");
            String link = shared.done();
            assertThat(shared.err()).contains("only while this node runs", "reveals this node's id");

            Process follower = new ProcessBuilder(newcomer("follow", link, "first"))
                    .redirectError(work.resolve("log").toFile())
                    .start();
            ProcessHandle node;
            try {
                assertThat(follower.inputReader(UTF_8).readLine())
                        .as(Files.readString(work.resolve("log")))
                        .contains("now at version 1.1");
                node = follower.children().findFirst().orElseThrow();
            } finally {
                follower.destroyForcibly();
            }
            // A process that has ended has no command, even where no init process reaps it.
            await("the temporary node has ended")
                    .atMost(TestMesh.LIMIT)
                    .until(() -> node.info().command().isEmpty());
            assertThat(scratch).isNotEmptyDirectory();

            Typed.other(newcomer("get", link, "second").toArray()).done();
            assertThat(mesh.node(1).client().send(PeerApi.pins()).items()).isEmpty();
            await("nothing is left of the two guests")
                    .atMost(TestMesh.LIMIT)
                    .until(() ->
                            mesh.node(1).client().list(PeerApi.list()).findAny().isEmpty());
            assertThat(TestMesh.fullStatus(mesh.node(1).client()).anonymity()).contains("1 node known");
        }
        Typed.other("diff", "-r", folder, work.resolve("first")).done();
        Typed.other("diff", "-r", folder, work.resolve("second")).done();
        assertThat(scratch).isEmptyDirectory();
        assertThat(work.resolve("none")).doesNotExist();
    }

    private List<String> newcomer(String verb, String link, String output) {
        return List.of(
                "env",
                "LC_ALL=C",
                "MESH_JAVA_OPTS=-Djava.io.tmpdir=" + work.resolve("tmp"),
                "TMPDIR=" + work.resolve("tmp"),
                "JAVA_HOME=" + System.getProperty("java.home"),
                "../mesh",
                verb,
                link,
                "--data=" + work.resolve("none"),
                "--output=" + work.resolve(output));
    }
}
