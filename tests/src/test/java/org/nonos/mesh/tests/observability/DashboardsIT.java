package org.nonos.mesh.tests.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.nonos.mesh.tests.acceptance.TestMesh.LIMIT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.tests.acceptance.Figures;
import org.nonos.mesh.tests.acceptance.TestMesh;
import org.nonos.mesh.tests.acceptance.TestNode;
import org.nonos.mesh.tests.acceptance.Uses;
import org.nonos.mesh.tests.observability.Observability.Query;

/** Five nodes with real traffic, scraped by a real Prometheus that runs the repository's configuration files. */
@Uses(Uses.Resource.SHARED_MESH)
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

    /** One node publishes, another fetches: every layer has something to count. */
    private static void traffic(TestMesh mesh) throws IOException {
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
        List<String> addresses = mesh.nodes().stream().map(TestMesh::address).toList();
        assertThat(addresses).doesNotContain("");
        for (TestNode node : mesh.nodes()) {
            assertThat(new Figures(node.client()).scrape()).contains("mesh_").doesNotContain(addresses);
        }
    }
}
