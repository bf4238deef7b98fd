package org.nonos.mesh.tests.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.nonos.mesh.tests.acceptance.TestMesh.LIMIT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.tests.acceptance.Figures;
import org.nonos.mesh.tests.acceptance.TestMesh;
import org.nonos.mesh.tests.acceptance.TestNode;
import org.nonos.mesh.tests.acceptance.UsesSharedMesh;
import org.nonos.mesh.tests.observability.Observability.Query;

/** Five nodes with real traffic, scraped by a real Prometheus that runs the repository's configuration files. */
@UsesSharedMesh
class DashboardsIT {

    @TempDir
    private static Path folder;

    private static LivePrometheus prometheus;
    private static FollowedLabel followed;

    @BeforeAll
    static void startPrometheusAndTraffic(TestMesh mesh) throws IOException {
        PrometheusTools.require("prometheus");

        prometheus = LivePrometheus.start(
                Files.createDirectory(folder.resolve("prometheus")),
                LivePrometheus.targets(mesh.nodes().stream()
                        .map(node -> node.client().url().getAuthority())
                        .map(address -> LivePrometheus.target(address, address, "node"))
                        .toList()));
        await().atMost(LIMIT).until(prometheus.api()::isReady);
        followed = FollowedLabel.on(mesh.node(1).client());
        traffic(mesh);
    }

    /** One node publishes, another fetches, and one becomes a member of another: every layer has something to count. */
    private static void traffic(TestMesh mesh) throws IOException {
        mesh.node(2)
                .client()
                .send(PeerApi.accept(
                        mesh.node(1).client().send(PeerApi.invite()).uri()));
        byte[] bytes = new byte[1 << 20];
        new Random(7).nextBytes(bytes);
        PublishedJson published = TestMesh.publishCapsule(mesh.node(1), bytes, "capsule.bin");
        String id = published.capsule().capsuleId();
        mesh.awaitEverywhere(id, published.receipt().receiptId());
        assertThat(TestMesh.fetch(mesh.node(4), id).state()).isEqualTo("done");
    }

    @AfterAll
    static void stop() {
        if (prometheus != null) {
            prometheus.close();
        }
        if (followed != null) {
            followed.close();
        }
    }

    @Test
    void everyTargetIsUp(TestMesh mesh) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(prometheus.api().series("up == 1"))
                        .as(prometheus.api().targets())
                        .isEqualTo(mesh.nodes().size()));
    }

    @Test
    void everyQueryOfEveryDashboardReturnsData() {
        List<Query> queries = Observability.dashboardQueries("30s");
        assertThat(queries).isNotEmpty();

        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(prometheus.api().withoutData(queries))
                        .as("queries without data")
                        .isEmpty());
    }

    @Test
    void everyMetricThatAnAlertNeedsIsThere() {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(Observability.alertQueries().stream()
                                .flatMap(query -> query.metrics().stream())
                                .distinct()
                                .filter(metric -> prometheus.api().series(metric) == 0)
                                .toList())
                        .as("metrics of alerts without data")
                        .isEmpty());
    }

    @Test
    void noMetricNamesAPeer(TestMesh mesh) throws IOException {
        List<String> prefixes =
                mesh.nodes().stream().flatMap(DashboardsIT::idPrefixes).toList();
        for (TestNode node : mesh.nodes()) {
            // A measured value could contain the digits of an id by chance.
            String series = new Figures(node.client()).scrape().replaceAll("(?m) [-+.\\dE]+$", "");
            assertThat(series).contains("mesh_").doesNotContainIgnoringCase(prefixes.toArray(String[]::new));
        }
    }

    /** Returns how a node's id begins in each of its spellings, so that a search also finds a shortened id. */
    private static Stream<String> idPrefixes(TestNode node) {
        NodeId id = NodeId.parse(TestMesh.address(node)).asOptional().orElseThrow();
        return Stream.of(
                        id.onionAddress().text(),
                        id.key().hex(),
                        Base64.getEncoder().encodeToString(id.toArray()),
                        Base64.getUrlEncoder().encodeToString(id.toArray()))
                .map(spelling -> spelling.substring(0, id.shortName().length()));
    }
}
