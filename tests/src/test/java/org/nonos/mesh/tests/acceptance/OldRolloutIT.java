package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.rollout.RolloutApi;

/**
 * Starts four nodes on the data folders of 0.4.0 that {@code tests/rollouts/upgrade-fleet} wrote. Their followers ran release 2, and
 * release 3 was waiting for its delay. That delay has ended by now, and the label and all offers may have expired.
 */
class OldRolloutIT {
    private static final List<String> ROLES = List.of("publisher", "seed", "site", "folder");
    private static final String LABEL = "stable.shop";
    private static final String CAPSULE = "e240effa272e73774af9ba2c025223adbab38bed56a04cbd1ae320bc364481cb";
    private static final String ADDRESS = "a7flzah2f22v2oghelxkozeoq3rvgox4id2nu2ptas5p5a5kacypfmac.mesh";

    @Test
    void theInterruptedRolloutIsFinished(@TempDir Path work) throws IOException {
        try (TestMesh mesh = OldZonesIT.fixtureMesh(ROLES.size(), work).stopped()) {
            mesh.nodes()
                    .forEach(it -> OldDataIT.unpack(
                            "/data/rollout-0.4.0-" + ROLES.get(it.number() - 1) + ".zip", it.folder()));
            TestNode publisher = mesh.node(1);
            TestNode site = mesh.node(3);
            List<TestNode> followers = List.of(mesh.node(2), site);
            for (TestNode follower : followers) {
                follower.restart();
                awaitVersions(follower, "2", "1");
            }

            assertSiteShows(site, "version 2");
            mesh.node(4).restart();
            publisher.restart();
            mesh.awaitLinked();
            publisher.mesh("zone", "renew", "shop").done();

            for (TestNode follower : followers) {
                await().atMost(TestMesh.LIMIT)
                        .ignoreExceptions()
                        .untilAsserted(() -> follower.client().send(FollowApi.check(LABEL)));
                awaitVersions(follower, "3", "2");
            }
            assertSiteShows(site, "version 3");
            assertFolderIsUpdatedOnce(mesh.node(4), work.resolve("hooks"));
            assertThat(publisher.client().send(RolloutApi.history(LABEL)).revisions())
                    .extracting("capsuleId", "cause")
                    .containsExactly(tuple(CAPSULE, "found"));
        }
    }

    private static FollowJson follow(TestNode node) {
        return node.client().send(FollowApi.show(LABEL));
    }

    private static void awaitVersions(TestNode node, String running, String previous) {
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(follow(node))
                        .extracting("wanted.capsuleId", "running.version", "previous.version")
                        .containsExactly(CAPSULE, running, previous));
    }

    private static void assertSiteShows(TestNode site, String page) {
        SiteVisitor visitor = new SiteVisitor(site);
        await().atMost(TestMesh.LIMIT).untilAsserted(() -> {
            assertThat(follow(site).address()).isEqualTo(ADDRESS);
            assertThat(visitor.curl("--fail", "--location", visitor.local(LABEL)))
                    .isEqualTo(page);
        });
    }

    /** The command would refuse to replace the files if it could not read what 0.4.0 has recorded about them. */
    private static void assertFolderIsUpdatedOnce(TestNode node, Path hooks) {
        Path app = node.folder().resolve("app");
        assertThat(app.resolve("index.html")).hasContent("version 2");
        for (int round = 0; round < 2; round++) {
            node.mesh("follow", LABEL, "-o", app, "--once", "--exec", "echo $MESH_CAPSULE_VERSION >>'" + hooks + "'")
                    .done();
        }
        assertThat(app.resolve("index.html")).hasContent("version 3");
        assertThat(hooks).hasContent("3");
    }
}
