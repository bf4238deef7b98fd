package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.event.EventApi;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.springframework.util.FileSystemUtils;

/**
 * Starts four nodes on the data folders of 0.6.0 that {@code tests/rollouts/upgrade-open} wrote. They form an open mesh, and run the
 * approved release 2, which came as a patch. The label, the share and the approvals may have expired by now.
 */
class OldOpenMeshIT {
    private static final List<String> ROLES = List.of("publisher", "seed", "site", "folder");
    private static final String LABEL = "stable.shop";
    private static final String FIRST = "3e8a116b5eb4ec6c474e06c23f2e53a10fd550fc9526c498962248479117397e";
    private static final String SECOND = "690eaedb5bf74a115f02bc8af8613552f9a0d5452327d15a0e2e565b91baf220";
    private static final String PATCH = "1f1c5f4a10afb07ad0b11b15492d3e3f9d4e1ffd0f5bf7548cbf4c1eb47f9e05";
    private static final String LETTER = "9ecc0b9188b225b9e0bc500d81526e287baad3cc0e856b67cd412d5702c3edf2";
    private static final String PUBLISHER = "erkvyj4cnfbmqifviowb3euqxljgveiq2agmek5ekl6qnxebqyazjjyb.mesh";

    @Test
    void theNodesKeepAllThatTheyHad(@TempDir Path work) throws IOException {
        try (TestMesh mesh = OldZonesIT.fixtureMesh(ROLES.size(), work)
                .beforeStart(it -> it.nodes()
                        .forEach(node -> OldDataIT.unpack(
                                "/data/open-0.6.0-" + ROLES.get(node.number() - 1) + ".zip", node.folder())))
                .start()) {
            mesh.awaitLinked();
            TestNode publisher = mesh.node(1);
            publisher.mesh("zone", "renew", "shop").done();
            publisher.mesh("zone", "renew", "notes").done();

            assertPublisherKeepsItsReleases(publisher, work);
            assertOperatorsKeepTheirDecisions(publisher, mesh.node(2), mesh.node(3));
            assertFollowersKeepTheirRelease(mesh.node(2), mesh.node(3));
            assertFolderKeepsItsRelease(mesh.node(4));
            mesh.node(3).mesh("get", "alice", "-o", work.resolve("notes")).done();
            assertThat(work.resolve("notes/today")).hasContent("before the upgrade");
        }
    }

    private static void assertPublisherKeepsItsReleases(TestNode publisher, Path work) throws IOException {
        assertThat(TestMesh.address(publisher)).isEqualTo(PUBLISHER);
        assertThat(publisher.client().send(RolloutApi.history(LABEL)).revisions())
                .extracting("capsuleId", "version", "held", "outcome")
                .containsExactlyInAnyOrder(tuple(FIRST, "1", true, "complete"), tuple(SECOND, "2", true, "complete"));
        assertThat(publisher.client().send(CapsuleApi.show(PATCH)))
                .extracting("name", "version", "held")
                .containsExactly("patch-" + FIRST, SECOND, true);
        assertThat(TestMesh.content(publisher, LETTER)).asString(UTF_8).isEqualTo("before the upgrade\n");
        Path unapproved = Files.writeString(work.resolve("index.html"), "version 3");
        assertThat(publisher
                        .mesh("capsule", "publish", unapproved, "--as", LABEL)
                        .refused())
                .contains("approvals");
    }

    private static void assertOperatorsKeepTheirDecisions(TestNode publisher, TestNode seed, TestNode site) {
        assertThat(publisher.mesh("peers", "bans").done()).contains("3wo5zbun");
        assertThat(publisher.mesh("rollout", "token", "list").done()).contains("44887b5b8a44");
        assertThat(seed.mesh("deny", "--list").done()).contains("capsule:e4fd8f5c");
        assertThat(seed.mesh("mirror", "list").done()).contains("6b536ffcd72bf1be");
        for (TestNode node : List.of(publisher, site)) {
            assertThat(node.client().list(EventApi.operatorEvents()))
                    .extracting("issuer", "text", "attributes")
                    .containsExactly(tuple(PUBLISHER, "Maintenance at noon", Map.of("room", "7")));
        }
    }

    private static void assertFollowersKeepTheirRelease(TestNode seed, TestNode site) {
        for (TestNode follower : List.of(seed, site)) {
            await().atMost(TestMesh.LIMIT).untilAsserted(() -> {
                FollowJson follow = follower.client().send(FollowApi.show(LABEL));
                assertThat(follow)
                        .extracting("running.capsuleId", "previous.capsuleId")
                        .containsExactly(SECOND, FIRST);
                assertThat(follow.require()).singleElement().asString().startsWith("approved:1a752cde");
            });
        }
        SiteVisitor visitor = new SiteVisitor(site);
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(visitor.curl("--location", visitor.local(LABEL)))
                        .isEqualTo("version 2"));
    }

    private static void assertFolderKeepsItsRelease(TestNode node) throws IOException {
        // A ZIP file holds a copy of the release in the place of the link.
        Path app = node.folder().resolve("app");
        Path release = Path.of("app.releases/2-690eaedb");
        FileSystemUtils.deleteRecursively(app);
        Files.createSymbolicLink(app, release);

        Typed round = node.mesh("follow", LABEL, "-o", app, "--atomic", "--once");
        round.done();
        assertThat(round.toString()).contains("approved:");
        assertThat(Files.readSymbolicLink(app)).isEqualTo(release);
        assertThat(app.resolve("index.html")).hasContent("version 2");
    }
}
