package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.node.HealthJson;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.protocol.layer.Layer;
import tools.jackson.databind.ObjectMapper;

/** These tests check what a monitor learns about a node whose services are stopped, frozen or not connected. */
@Tag("slow")
class HealthApiTest {

    /** It takes calls and never answers, as a paused container does. */
    private static final class Paused extends TrustGrpc.TrustImplBase {
        @Override
        public void status(Empty request, StreamObserver<LayerStatus> response) {}
    }

    private static final class Working extends GossipGrpc.GossipImplBase {
        @Override
        public void status(Empty request, StreamObserver<LayerStatus> response) {
            response.onNext(LayerStatus.getDefaultInstance());
            response.onCompleted();
        }
    }

    @TempDir
    Path data;

    private static HttpResponse<String> withoutToken(TestGateway gateway, String path) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.sendAsync(
                            HttpRequest.newBuilder(URI.create(gateway.adminUrl() + path))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .join();
        }
    }

    private static String scrape(TestGateway gateway) {
        return withoutToken(gateway, "/actuator/prometheus").body();
    }

    @Test
    void theHealthUrlAndTheMetricsNameEveryServiceThatFails() {
        Map<String, Object> settings =
                Map.of("mesh.gateway.runtime-socket", data.resolve("socket").toString());
        try (TestGateway gateway = new TestGateway(
                data,
                settings,
                new LocalService(Layer.TRUST, new Paused()),
                new LocalService(Layer.GOSSIP, new Working()))) {
            // On a loaded machine, even a working layer can miss the first deadline.
            TestGateway.await("an answer of gossip", () -> scrape(gateway).contains("GATEWAY-LAYER-DETACHED"));
            HttpResponse<String> answer = withoutToken(gateway, "/healthz");

            assertThat(answer.statusCode()).isEqualTo(503);
            HealthJson health = new ObjectMapper().readValue(answer.body(), HealthJson.class);
            assertThat(health.failing()).contains("runtime", "discovery", "trust", "routing", "gossip", "state");
            assertThat(health.codes())
                    .containsExactlyInAnyOrder(
                            "GATEWAY-RUNTIME-DOWN",
                            "GATEWAY-LAYER-DOWN",
                            "GATEWAY-LAYER-BUSY",
                            "GATEWAY-LAYER-DETACHED");
            assertThat(scrape(gateway))
                    .contains(
                            "mesh_node_healthy 0",
                            "mesh_layer_healthy{layer=\"runtime\"} 0",
                            "mesh_finding{code=\"GATEWAY-LAYER-BUSY\",layer=\"trust\",severity=\"critical\"} 1",
                            "mesh_build_info{version=",
                            "mesh_disk_writable{layer=\"gateway\"} 1",
                            "mesh_refusals_total{layer=\"gateway\"} 0",
                            "mesh_gateway_refused_total{reason=\"descriptor-shelf-full\"} 0");

            gateway.attach(Layer.GOSSIP);

            TestGateway.await(
                    "the recovery of gossip", () -> scrape(gateway).contains("mesh_layer_healthy{layer=\"gossip\"} 1"));
            assertThat(scrape(gateway)).doesNotContain("GATEWAY-LAYER-DETACHED");
        }
    }
}
