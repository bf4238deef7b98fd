package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.fee.FeeApi;
import org.nonos.mesh.admin.trust.ClassJson;
import org.nonos.mesh.admin.trust.TrustApi;

/** Takes a server through the stages of its monthly traffic limit. The server mirrors the zones of a friend. */
class TrafficLimitIT {

    private static final long LIMIT_BYTES = 1_000_000_000;

    @TempDir
    Path work;

    @Test
    void aServerGivesUpStrangersFirstAndLosesNoTrust() throws IOException {
        // The period must not end during the test.
        int resetDay = LocalDate.now(ZoneOffset.UTC).plusDays(14).getDayOfMonth();
        List<String> limited = List.of(
                "--mesh.gateway.monthly-traffic-bytes=1 GB", "--mesh.gateway.monthly-traffic-reset-day=" + resetDay);
        List<String> watchful = List.of("--mesh.trust.uptime-probe=1s", "--mesh.trust.loss-grace=1s");
        try (TestMesh mesh = TestMesh.of(3)
                .settings(number -> number == 1 ? limited : watchful)
                .start()) {
            TestNode server = mesh.node(1);
            TestNode friend = mesh.node(2);
            restartWithUsage(server, LIMIT_BYTES / 10 * 9 - 3_000_000);
            mesh.awaitLinked();
            await().atMost(TestMesh.LIMIT).until(() -> relaysKnownTo(friend) == 2);
            assertThat(findings(server)).doesNotContain("GATEWAY-TRAFFIC");
            friend.mesh(
                            "mirror",
                            "use",
                            server.mesh("mirror", "invite", "--quota", "100M").done())
                    .done();

            friend.mesh("share", randomFile(3_000_000)).done();
            await().atMost(TestMesh.LIMIT).until(() -> relaysKnownTo(friend) == 1);
            assertThat(findings(server)).contains("GATEWAY-TRAFFIC-NEAR-LIMIT");
            Figures figures = new Figures(server.client());
            assertThat(figures.value("mesh_gateway_traffic_month_bytes")
                            / figures.value("mesh_gateway_traffic_limit_bytes"))
                    .isBetween(0.9, 0.95);

            Path file = randomFile(10_000);
            String link = friend.mesh("share", file).done();
            friend.stop();
            mesh.node(3).mesh("get", link, "-o", work.resolve("copy")).done();
            assertThat(work.resolve("copy")).hasSameBinaryContentAs(file);
            friend.start();
            friend.awaitReady();

            reachesTheLimitAndStaysAway(mesh, server, friend);
        }
    }

    private static void reachesTheLimitAndStaysAway(TestMesh mesh, TestNode server, TestNode friend)
            throws IOException {
        String address = TestMesh.address(server);
        restartWithUsage(server, LIMIT_BYTES - 3_000_000);
        mesh.awaitLinked();
        String capsule = TestMesh.publishCapsule(server, randomBytes(4_000_000), "own")
                .capsule()
                .capsuleId();
        await().atMost(TestMesh.LIMIT).until(() -> TestMesh.capsuleIds(friend).contains(capsule));

        friend.client().send(CapsuleApi.fetch(capsule, FetchOptions.DEFAULT));
        await().atMost(TestMesh.LIMIT).until(() -> !TestMesh.linkedPeers(friend).contains(address));
        server.restart();

        assertThat(findings(server)).contains("GATEWAY-TRAFFIC-LIMIT-REACHED");
        await().atMost(TestMesh.LIMIT)
                .during(Duration.ofSeconds(3))
                .until(() -> TestMesh.linkedPeers(server).isEmpty());
        assertThat(friend.client().send(TrustApi.explain(address)).classes())
                .as("a beta of 1 means that nothing counts against the server")
                .extracting(ClassJson::beta)
                .containsOnly(1.0);

        server.restart("--mesh.gateway.monthly-traffic-bytes=2 GB");
        mesh.awaitLinked();
        await().atMost(TestMesh.LIMIT).until(() -> relaysKnownTo(friend) == 2);
    }

    private static void restartWithUsage(TestNode node, long bytes) throws IOException {
        node.stop();
        Files.writeString(node.folder().resolve("gateway/traffic"), LocalDate.now(ZoneOffset.UTC) + " " + bytes + " 0");
        node.start();
        node.awaitReady();
    }

    private static int relaysKnownTo(TestNode node) {
        return node.client().send(FeeApi.market()).relays();
    }

    private static String findings(TestNode node) {
        return TestMesh.fullStatus(node.client()).layers().toString();
    }

    private Path randomFile(int length) throws IOException {
        return Files.write(work.resolve("file-" + length), randomBytes(length));
    }

    private static byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }
}
