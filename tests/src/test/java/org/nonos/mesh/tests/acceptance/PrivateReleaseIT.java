package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.Visibility;
import org.nonos.mesh.admin.follow.CandidateApi;
import org.nonos.mesh.admin.follow.CandidateJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.ExitCode;

/** Node 1 publishes, nodes 2 and 3 get the zone's link, and node 4 is a stranger in the same open mesh. */
class PrivateReleaseIT {

    @TempDir
    Path work;

    private static TestMesh mesh;

    @BeforeAll
    static void start() throws IOException {
        mesh = TestMesh.of(4).start();
        mesh.awaitLinked();
    }

    @AfterAll
    static void stop() {
        mesh.close();
    }

    private final TestNode publisher = mesh.node(1);
    private final TestNode seed = mesh.node(2);
    private final TestNode server = mesh.node(3);
    private final TestNode stranger = mesh.node(4);

    @Test
    void onlyHoldersOfTheLinkGetAReleaseAndItsPatchesUntilTheZoneIsWithdrawn() throws IOException {
        Typed first = publish("stable.api", "one");
        assertThat(first.err()).contains("this release is private");
        giveLink("api", seed, server);
        seed.mesh("seed", "stable.api", "--follow").done();

        String second = publish("stable.api", "two", "--wait").id();

        assertThat(seed.client().send(CapsuleApi.show(second)).visibility()).isEqualTo(Visibility.PRIVATE);
        assertThat(seed.client()
                        .list(CapsuleApi.transfers())
                        .filter(it -> it.capsuleId().equals(second)))
                .singleElement()
                .matches(it -> it.patchBytes() > 0, "used a patch");
        assertThat(stranger.mesh("capsule", "fetch", second, "--wait", 1).refused())
                .contains("private release");
        assertThat(seed.mesh("receipt", "prove", "--capsule", second, "--kind", "seeded", "--named")
                        .refused())
                .contains("would show its id");
        assertThat(knownTo(stranger)).doesNotContain(first.id(), second);
        assertThat(stranger.client().list(CapsuleApi.patches()))
                .noneMatch(it -> it.version().equals(second));

        publisher.mesh("capsule", "remove", "--force", second).done();
        server.mesh("get", "stable.api", "-o", work.resolve("copy")).done();
        assertThat(work.resolve("copy/version")).hasContent("two");
        server.mesh("follow", "stable.api", "-o", work.resolve("live"), "--once", "--report")
                .done();
        publisher.mesh("rollout", "status", "stable.api").done();

        publisher.mesh("withdraw", "api").done();

        assertThat(publisher.client().send(CapsuleApi.show(first.id())).offered())
                .isFalse();
        await().atMost(TestMesh.LIMIT)
                .until(() -> !seed.client().send(CapsuleApi.show(second)).offered());
    }

    @Test
    void aPublicLabelCountsOnlyAcceptedNodesAndEndsWithItsZone() throws IOException {
        Typed first = publish("stable.tool", "one", "--public");
        assertThat(first.err()).contains("this capsule is public");
        stranger.mesh("capsule", "fetch", first.id()).done();
        giveLink("tool", seed, stranger);
        stranger.mesh("seed", "stable.tool", "--follow", "--report", "--report-as", "passer-by")
                .done();

        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(publisher
                                .mesh("rollout", "status", "stable.tool")
                                .out())
                        .contains("The server passer-by is current, but does not count"));
        assertThat(publisher.mesh("rollout", "status", "stable.tool").status()).isEqualTo(ExitCode.TRY_LATER);
        assertOnlyTheSeedsCopyCounts();

        publisher.mesh("withdraw", "tool").done();

        awaitWithdrawn(stranger, first.id());
    }

    private void assertOnlyTheSeedsCopyCounts() throws IOException {
        Typed unmoved = publish("stable.tool", "two", "--public", "--wait", "--timeout", "1s");
        assertThat(unmoved.refused()).contains("mesh rollout accept stable.tool");
        String id = unmoved.err().replaceAll("(?s).*mesh zone set tool stable (\\w+).*", "$1");
        assertThat(awaitCandidate(id, it -> !it.unaccepted().isEmpty()).copies())
                .isEmpty();

        publisher
                .mesh("rollout", "accept", "stable.tool", TestMesh.address(seed))
                .done();
        seed.mesh("seed", id).done();

        assertThat(awaitCandidate(id, it -> !it.copies().isEmpty()).copies()).containsExactly(TestMesh.address(seed));
    }

    private CandidateJson awaitCandidate(String id, Predicate<CandidateJson> condition) {
        return await().atMost(TestMesh.LIMIT)
                .until(() -> publisher.client().send(CandidateApi.propose("stable.tool", id)), condition);
    }

    @Test
    void onlyItsPublisherWithdrawsAPublicCapsuleAndHoldersObey() throws IOException {
        String id = publisher
                .mesh("capsule", "publish", Files.writeString(work.resolve("note"), "oops"))
                .id();
        stranger.mesh("capsule", "fetch", id).done();
        assertThat(stranger.mesh("capsule", "withdraw", id).refused()).contains("Only the node that has published");

        publisher.mesh("capsule", "withdraw", id).done();

        awaitWithdrawn(stranger, id);
        awaitWithdrawn(server, id);
        assertThat(server.mesh("capsule", "fetch", id).refused()).contains("has withdrawn");
        assertThat(publisher.mesh("zone", "set", "notes", "stable", id).refused())
                .contains("was withdrawn");
    }

    private static void awaitWithdrawn(TestNode node, String id) {
        await().atMost(TestMesh.LIMIT)
                .until(() -> node.client()
                        .sendIfFound(CapsuleApi.show(id))
                        .filter(it -> it.withdrawn() && !it.offered())
                        .isPresent());
    }

    private static List<String> knownTo(TestNode node) {
        return node.client().list(CapsuleApi.list()).map(CapsuleJson::capsuleId).toList();
    }

    private void giveLink(String zone, TestNode... nodes) {
        String link = publisher.client().send(ZoneApi.find(zone)).link();
        Stream.of(nodes).forEach(node -> node.mesh("name", "add", zone, link).done());
    }

    private Typed publish(String label, String version, Object... options) throws IOException {
        Path build = Files.createDirectories(work.resolve("build"));
        byte[] library = new byte[1_000_000];
        new Random(1).nextBytes(library);
        Files.write(build.resolve("library"), library);
        Files.writeString(build.resolve("version"), version);
        return publisher.mesh(Stream.concat(Stream.of("capsule", "publish", build, "--as", label), Stream.of(options))
                .toArray());
    }
}
