package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.springframework.util.FileSystemUtils;

/**
 * Starts four nodes on the data folders of 0.5.0 that {@code tests/rollouts/upgrade-closed} wrote. They form a closed mesh, and run the
 * approved release 2. The label and the approvals may have expired by now.
 */
class OldClosedMeshIT {
    private static final List<String> ROLES = List.of("publisher", "seed", "site", "folder");
    private static final String LABEL = "stable.shop";

    @Test
    void theMeshStaysClosedAndKeepsItsReleasesAndRequirements(@TempDir Path work) throws IOException {
        Path key = work.resolve("realm-key");
        try (TestMesh mesh = OldZonesIT.fixtureMesh(ROLES.size(), work)
                .settings(_ -> List.of("--mesh.realm-key-file=" + key))
                .stopped()) {
            mesh.nodes()
                    .forEach(it ->
                            OldDataIT.unpack("/data/closed-0.5.0-" + ROLES.get(it.number() - 1) + ".zip", it.folder()));
            TestNode publisher = mesh.node(1);
            Files.move(publisher.folder().resolve("realm-key"), key);
            for (TestNode node : mesh.nodes()) {
                node.restart();
            }
            mesh.awaitLinked();
            assertThat(mesh.nodes())
                    .allMatch(it -> it.client().send(NodeApi.status()).closed());

            publisher.mesh("zone", "renew", "shop").done();
            assertThat(publisher.client().send(RolloutApi.history(LABEL)).revisions())
                    .extracting("version")
                    .containsExactlyInAnyOrder("1", "2");
            Path unapproved = Files.writeString(work.resolve("index.html"), "version 3");
            assertThat(publisher
                            .mesh("capsule", "publish", unapproved, "--as", LABEL)
                            .refused())
                    .contains("approvals");

            for (TestNode follower : List.of(mesh.node(2), mesh.node(3))) {
                await().atMost(TestMesh.LIMIT).untilAsserted(() -> {
                    FollowJson follow = follower.client().send(FollowApi.show(LABEL));
                    assertThat(follow)
                            .extracting("running.version", "previous.version")
                            .containsExactly("2", "1");
                    assertThat(follow.require()).singleElement().asString().startsWith("approved:");
                });
            }
            SiteVisitor visitor = new SiteVisitor(mesh.node(3));
            // The status shows the stored release before the site has been started again.
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(visitor.curl("--location", visitor.local(LABEL)))
                            .isEqualTo("version 2"));
            assertFolderKeepsItsRelease(mesh.node(4));
        }
    }

    private static void assertFolderKeepsItsRelease(TestNode node) throws IOException {
        // A ZIP file holds a copy of the release in the place of the link.
        Path app = node.folder().resolve("app");
        Path release = Path.of("app.releases/2-17ab8832");
        FileSystemUtils.deleteRecursively(app);
        Files.createSymbolicLink(app, release);

        Typed round = node.mesh("follow", LABEL, "-o", app, "--atomic", "--once");
        round.done();
        assertThat(round.toString()).contains("approved:");
        assertThat(Files.readSymbolicLink(app)).isEqualTo(release);
        assertThat(app.resolve("index.html")).hasContent("version 2");
    }
}
