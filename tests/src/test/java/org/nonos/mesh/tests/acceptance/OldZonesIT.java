package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts nodes on the data folders of 0.2.0 and 0.3.0 that {@code tests/upgrade} wrote. Their zone may have expired by now. */
class OldZonesIT {

    @ParameterizedTest
    @ValueSource(strings = {"zones", "zones-0.3.0"})
    void theZoneItsTicketAndItsNameGoOnWorking(String prefix, @TempDir Path work) throws IOException {
        List<String> roles = List.of("owner", "mirror", "follower");
        try (TestMesh mesh = fixtureMesh(3, work)
                .beforeStart(it -> it.nodes()
                        .forEach(node -> OldDataIT.unpack(
                                "/data/" + prefix + "-" + roles.get(node.number() - 1) + ".zip", node.folder())))
                .start()) {
            mesh.awaitLinked();
            TestNode owner = mesh.node(1);
            TestNode follower = mesh.node(3);
            Path notes = work.resolve("notes");
            owner.mesh("zone", "renew", "notes").done();
            follower.mesh("get", "alice", "-o", notes).done();
            assertThat(notes.resolve("today")).hasContent("before the upgrade");

            Files.writeString(notes.resolve("today"), "after it");
            assertThat(owner.mesh("share", notes, "--as", "notes", "--json").done())
                    .contains("\"mirrored\"", "\"1.3\"");
            owner.stop();
            follower.mesh("follow", "alice", "--once", "-o", work.resolve("copy"))
                    .done();
            assertThat(work.resolve("copy/today")).hasContent("after it");
            assertThat(work.resolve("copy/first")).hasContent("unchanged");
        }
    }

    @Test
    void aNewNodeGetsTheCapsuleOfAnUpgradedPublisher(@TempDir Path work) throws IOException {
        String capsule = "0509592e0a046655ad67c4c86d6c6f6d7e947a7bcf9c4f19b999f8d52baa09ba";
        try (TestMesh mesh = fixtureMesh(2, work)
                .beforeStart(it -> OldDataIT.unpack(
                        "/data/zones-0.3.0-publisher.zip", it.node(1).folder()))
                .start()) {
            await().atMost(TestMesh.LIMIT)
                    .until(() -> TestMesh.capsuleIds(mesh.node(2)).contains(capsule));

            mesh.node(2).mesh("get", capsule, "-o", work.resolve("copy")).done();

            assertThat(work.resolve("copy")).hasContent("before the upgrade");
        }
    }

    static MeshBuilder fixtureMesh(int nodes, Path work) {
        return TestMesh.of(nodes)
                .settings(
                        "--mesh.realm=many-nodes",
                        // The operator events of the fixtures must not expire.
                        "--mesh.gateway.events.retention=36500d",
                        "--mesh.gateway.passphrase-optional=true",
                        "--mesh.gateway.passphrase-file=" + work.resolve("missing"));
    }
}
