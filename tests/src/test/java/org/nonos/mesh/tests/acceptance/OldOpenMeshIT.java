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
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.Visibility;
import org.nonos.mesh.admin.event.EventApi;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.springframework.util.FileSystemUtils;

/**
 * Starts four nodes on the data folders of a release, which {@code tests/rollouts/upgrade-open} wrote. They form an open mesh, and run the
 * approved release 2, which came as a patch. The label, the share and the approvals may have expired by now.
 */
class OldOpenMeshIT {
    private static final List<String> ROLES = List.of("publisher", "seed", "site", "folder");
    private static final String LABEL = "stable.shop";

    /** Holds the ids that one run of that script has made. */
    record Written(
            String release,
            String publisher,
            String first,
            String second,
            String patch,
            String letter,
            String policy,
            String token,
            String ticket,
            String visibility) {

        @Override
        public String toString() {
            return release;
        }
    }

    private static Stream<Written> releases() {
        return Stream.of(
                new Written(
                        "0.6.0",
                        "erkvyj4cnfbmqifviowb3euqxljgveiq2agmek5ekl6qnxebqyazjjyb.mesh",
                        "3e8a116b5eb4ec6c474e06c23f2e53a10fd550fc9526c498962248479117397e",
                        "690eaedb5bf74a115f02bc8af8613552f9a0d5452327d15a0e2e565b91baf220",
                        "1f1c5f4a10afb07ad0b11b15492d3e3f9d4e1ffd0f5bf7548cbf4c1eb47f9e05",
                        "9ecc0b9188b225b9e0bc500d81526e287baad3cc0e856b67cd412d5702c3edf2",
                        "approved:1a752cde",
                        "44887b5b8a44",
                        "6b536ffcd72bf1be",
                        Visibility.PUBLIC),
                new Written(
                        "0.7.0",
                        "t5tbn4z3rmne2snscwzhcwlsoeddemmkzkhgc5cf7rvrpmj5uvdydvyb.mesh",
                        "87d8187774ad88f9e18f265eb510d93ec99219111e3d5a7ab39c9aef51444139",
                        "00a8a204702eb05d61836c0c0e2648e2db21e8c307cc68efa4635afb2b5b94d7",
                        "9d59118e071ac37bd767037310811d4d186bf30c6103fa70763673a73224c44e",
                        "b2c5cf09ce4e045181413644854749f69b45f4d1a818c8a0e3d1222b7d55e2e8",
                        "approved:47487c6f",
                        "a5ca3ad111e4",
                        "8fefaa0a0f52483c",
                        Visibility.PRIVATE));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theNodesKeepAllThatTheyHad(Written old, @TempDir Path work) throws IOException {
        try (TestMesh mesh = OldZonesIT.fixtureMesh(ROLES.size(), work)
                .beforeStart(it -> it.nodes()
                        .forEach(node -> OldDataIT.unpack(
                                "/data/open-" + old.release() + "-" + ROLES.get(node.number() - 1) + ".zip",
                                node.folder())))
                .start()) {
            mesh.awaitLinked();
            TestNode publisher = mesh.node(1);
            publisher.mesh("zone", "renew", "shop").done();
            publisher.mesh("zone", "renew", "notes").done();

            assertPublisherKeepsItsReleases(old, publisher, work);
            assertOperatorsKeepTheirDecisions(old, publisher, mesh.node(2), mesh.node(3));
            assertFollowersKeepTheirRelease(old, mesh.node(2), mesh.node(3));
            assertFolderKeepsItsRelease(old, mesh.node(4));
            mesh.node(3).mesh("get", "alice", "-o", work.resolve("notes")).done();
            assertThat(work.resolve("notes/today")).hasContent("before the upgrade");
        }
    }

    private static void assertPublisherKeepsItsReleases(Written old, TestNode publisher, Path work) throws IOException {
        assertThat(TestMesh.address(publisher)).isEqualTo(old.publisher());
        assertThat(publisher.client().send(RolloutApi.history(LABEL)).revisions())
                .extracting("capsuleId", "version", "held", "outcome")
                .containsExactlyInAnyOrder(
                        tuple(old.first(), "1", true, "complete"), tuple(old.second(), "2", true, "complete"));
        assertThat(publisher.client().send(CapsuleApi.show(old.second())).visibility())
                .isEqualTo(old.visibility());
        assertThat(publisher.client().send(CapsuleApi.show(old.patch())))
                .extracting("name", "version", "held")
                .containsExactly("patch-" + old.first(), old.second(), true);
        assertThat(TestMesh.content(publisher, old.letter())).asString(UTF_8).isEqualTo("before the upgrade\n");
        Path unapproved = Files.writeString(work.resolve("index.html"), "version 3");
        assertThat(publisher
                        .mesh("capsule", "publish", unapproved, "--as", LABEL)
                        .refused())
                .contains("approvals");
    }

    private static void assertOperatorsKeepTheirDecisions(
            Written old, TestNode publisher, TestNode seed, TestNode site) {
        assertThat(publisher.mesh("peers", "bans").done()).contains("3wo5zbun");
        assertThat(publisher.mesh("rollout", "token", "list").done()).contains(old.token());
        assertThat(seed.mesh("deny", "--list").done()).contains("capsule:e4fd8f5c");
        assertThat(seed.mesh("mirror", "list").done()).contains(old.ticket());
        for (TestNode node : List.of(publisher, site)) {
            assertThat(node.client().list(EventApi.operatorEvents()))
                    .extracting("issuer", "text", "attributes")
                    .containsExactly(tuple(old.publisher(), "Maintenance at noon", Map.of("room", "7")));
        }
    }

    private static void assertFollowersKeepTheirRelease(Written old, TestNode seed, TestNode site) {
        for (TestNode follower : List.of(seed, site)) {
            await().atMost(TestMesh.LIMIT).untilAsserted(() -> {
                FollowJson follow = follower.client().send(FollowApi.show(LABEL));
                assertThat(follow)
                        .extracting("running.capsuleId", "previous.capsuleId")
                        .containsExactly(old.second(), old.first());
                assertThat(follow.require()).singleElement().asString().startsWith(old.policy());
            });
        }
        SiteVisitor visitor = new SiteVisitor(site);
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(visitor.curl("--location", visitor.local(LABEL)))
                        .isEqualTo("version 2"));
    }

    private static void assertFolderKeepsItsRelease(Written old, TestNode node) throws IOException {
        // A ZIP file holds a copy of the release in the place of the link.
        Path app = node.folder().resolve("app");
        Path release = Path.of("app.releases/2-" + old.second().substring(0, 8));
        FileSystemUtils.deleteRecursively(app);
        Files.createSymbolicLink(app, release);

        Typed round = node.mesh("follow", LABEL, "-o", app, "--atomic", "--once");
        round.done();
        assertThat(round.toString()).contains("approved:");
        assertThat(Files.readSymbolicLink(app)).isEqualTo(release);
        assertThat(app.resolve("index.html")).hasContent("version 2");
    }
}
