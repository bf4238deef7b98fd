package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.follow.FollowApi;

/**
 * Starts a node on a data folder of 0.4.0. It follows one label as a hidden site and another
 * as a seed, and its operator has pinned the first release. Its publisher is gone, and the labels may have expired by now.
 */
class OldFollowsIT {
    @Test
    void theFollowsKeepTheirVersionsAndOnlyTheOperatorsPinRemains(@TempDir Path work) throws IOException {
        try (TestMesh mesh = OldZonesIT.fixtureMesh(1, work)
                .beforeStart(it ->
                        OldDataIT.unpack("/data/follows-0.4.0.zip", it.node(1).folder()))
                .start()) {
            TestNode node = mesh.node(1);
            for (int start = 0; start < 2; start++) {
                await().atMost(TestMesh.LIMIT).untilAsserted(() -> assertUpgraded(node));
                SiteVisitor visitor = new SiteVisitor(node);
                assertThat(visitor.curl("--fail", "--location", visitor.local("stable.shop")))
                        .isEqualTo("version 3");
                node.restart();
            }
        }
    }

    static void assertUpgraded(TestNode node) {
        assertThat(node.client().send(FollowApi.list()).items())
                .extracting("name", "action", "state", "running.version", "previous.version")
                .containsExactly(
                        tuple("seeded.shop", "seed", "current", "3", "2"),
                        tuple("stable.shop", "start", "current", "3", "2"));
        assertThat(node.client().list(CapsuleApi.list()).filter(CapsuleJson::held))
                .extracting(
                        CapsuleJson::version,
                        CapsuleJson::pinnedByOperator,
                        it -> it.owners().stream()
                                .filter(owner -> owner.startsWith("follow:"))
                                .toList())
                .containsExactlyInAnyOrder(
                        tuple("1", true, List.of()),
                        tuple("2", false, List.of("follow:stable.shop")),
                        tuple("3", false, List.of("follow:stable.shop")),
                        tuple("2", false, List.of("follow:seeded.shop")),
                        tuple("3", false, List.of("follow:seeded.shop")));
    }
}
