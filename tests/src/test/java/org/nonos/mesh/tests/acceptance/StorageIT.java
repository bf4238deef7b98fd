package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.apps.hosting.service.runtime.CapsuleClient;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.local.state.FetchRequest;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Node 1 publishes, node 2 has a quota of 5 MB and a small cache, and node 3 is metered and has a traffic limit. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StorageIT {

    /** The node releases the claim of an unknown site within a minute, but gives a folder's command longer to report. */
    private static final String FOLLOW = "follow:folder-0123abcd";

    @TempDir
    Path work;

    private TestMesh mesh;
    private TestNode publisher;
    private TestNode small;
    private TestNode metered;

    @BeforeAll
    void start() throws IOException {
        mesh = TestMesh.of(3)
                .settings(number -> switch (number) {
                    case 2 ->
                        List.of("--mesh.state.storage.quota-bytes=5 MB", "--mesh.state.storage.cache-bytes=250 kB");
                    case 3 -> List.of("--mesh.connection.metered=true", "--mesh.gateway.monthly-traffic-bytes=20 MB");
                    default -> List.<String>of();
                })
                .start();
        publisher = mesh.node(1);
        small = mesh.node(2);
        metered = mesh.node(3);
        mesh.awaitLinked();
    }

    @AfterAll
    void stop() {
        mesh.close();
    }

    private Bytes32 publish(String name, int length) {
        byte[] bytes = new byte[length];
        new Random(name.hashCode()).nextBytes(bytes);
        PublishedJson published = TestMesh.publishCapsule(publisher, bytes, name);
        mesh.awaitEverywhere(
                published.capsule().capsuleId(), published.receipt().receiptId());
        return Bytes32.parseHex(published.capsule().capsuleId()).asOptional().orElseThrow();
    }

    private static CapsuleClient capsules(TestNode node) {
        return ((InProcessNode) node).bean("gatewayCapsules", CapsuleClient.class);
    }

    private static void fetchForFollow(TestNode node, Bytes32 id) {
        FetchRequest request = FetchRequest.newBuilder()
                .setCapsuleId(ByteString.copyFrom(id.toArray()))
                .setForFollow(true)
                .build();
        capsules(node).awaitFetch(capsules(node).state().fetch(request), () -> true);
    }

    private static boolean holds(TestNode node, Bytes32 id) {
        return node.client().send(CapsuleApi.show(id.hex())).held();
    }

    @Test
    void everyReleaseArrivesWithinTheQuotaAndLeavesWithItsFollow() {
        Set<Bytes32> current = Set.of();
        Set<Bytes32> previous = Set.of();
        for (int release = 1; release <= 4; release++) {
            Bytes32 next = publish("release " + release, 2_000_000);
            capsules(small).claim(FOLLOW, with(current, next), previous, true);
            fetchForFollow(small, next);
            previous = current;
            current = Set.of(next);
            capsules(small).claim(FOLLOW, current, previous, true);
            assertThat(small.mesh("capsule", "remove", "--force", next.hex()).refused())
                    .contains("mesh capsule stop folder-0123abcd");
        }
        assertThat(small.mesh("capsule", "list").done()).contains(FOLLOW);
        assertThat(capsules(small).owners()).containsExactly(FOLLOW);
        Bytes32 large = publish("large", 4_000_000);
        capsules(small).claim(FOLLOW, with(current, large), previous, true);
        assertThatThrownBy(() -> fetchForFollow(small, large))
                .hasMessageContaining("quota-bytes")
                .isInstanceOfSatisfying(
                        CallFailure.class, it -> assertThat(it.code()).isEqualTo(ErrorCodes.RESOURCE_EXHAUSTED));

        capsules(small).claim(FOLLOW, Set.of(), Set.of());
        assertThat(current).noneMatch(id -> holds(small, id));
        assertThat(previous).noneMatch(id -> holds(small, id));
    }

    private static Set<Bytes32> with(Set<Bytes32> ids, Bytes32 id) {
        return Stream.concat(ids.stream(), Stream.of(id)).collect(Collectors.toSet());
    }

    @Test
    void theCacheKeepsToItsLimit() {
        List<Bytes32> ids =
                Stream.of("a", "b", "c").map(name -> publish(name, 100_000)).toList();
        ids.forEach(
                id -> small.mesh("get", id.hex(), "-o", work.resolve(id.hex())).done());

        await().atMost(TestMesh.LIMIT).until(() -> !holds(small, ids.getFirst()));
        assertThat(small.client().send(CapsuleApi.show(ids.getLast().hex())).owners())
                .containsExactly("cache");
        assertThat(small.client().send(CapsuleApi.storage()).cacheBytes()).isBetween(200_000L, 250_000L);
        assertThat(small.mesh("status").out()).contains("of 250 kB");
    }

    @Test
    void aMeteredSeedSaysThatItOffersNothingAndAFollowWaitsForTraffic() {
        Typed seeded = metered.mesh("seed", publish("seeded", 1_000).hex());
        assertThat(seeded.done()).startsWith("stored");
        assertThat(seeded.err()).contains("offers the copy to nobody").doesNotContain("other nodes can see");

        Bytes32 large = publish("beyond the limit", 21_000_000);
        capsules(metered).claim(FOLLOW, Set.of(large), Set.of(), true);
        assertThatThrownBy(() -> fetchForFollow(metered, large))
                .isInstanceOfSatisfying(
                        CallFailure.class, it -> assertThat(it.code()).isEqualTo(ErrorCodes.TRAFFIC_POSTPONED));
        publisher.mesh("zone", "set", "large", "stable", large.hex()).done();
        metered.mesh(
                        "name",
                        "add",
                        "large",
                        publisher.client().send(ZoneApi.find("large")).link())
                .done();
        assertThat(metered.mesh("follow", "stable.large", "--once", "-o", work.resolve("large"))
                        .refused())
                .contains("postponed");
        assertThat(TestMesh.linkedPeers(metered)).isNotEmpty();
    }

    @Test
    void onlyAPublicSiteChangesTheRunningRoot() throws IOException {
        Path site = Files.createDirectory(work.resolve("site"));
        Files.writeString(site.resolve("index.html"), "hello");
        publisher.mesh("capsule", "publish", site, "--name", "site").done();
        String id = publisher
                .client()
                .list(CapsuleApi.list())
                .filter(it -> it.name().startsWith("site"))
                .findFirst()
                .orElseThrow()
                .capsuleId();
        String idle = publisher.client().send(NodeApi.roots()).runningRoot();

        publisher.mesh("capsule", "start", id).done();
        await().atMost(TestMesh.LIMIT)
                .until(() -> publisher.client().send(NodeApi.roots()).running() == 1);
        assertThat(publisher.client().send(NodeApi.roots()).runningRoot()).isEqualTo(idle);

        publisher.mesh("capsule", "start", id, "--public").done();
        await().atMost(TestMesh.LIMIT)
                .until(() ->
                        !publisher.client().send(NodeApi.roots()).runningRoot().equals(idle));
        publisher.mesh("capsule", "start", id).done();
        await().atMost(TestMesh.LIMIT)
                .until(() ->
                        publisher.client().send(NodeApi.roots()).runningRoot().equals(idle));
    }
}
