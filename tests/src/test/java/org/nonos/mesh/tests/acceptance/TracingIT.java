package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.LinkFanout;
import org.nonos.mesh.gateway.service.link.LinkListener;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import tools.jackson.databind.JsonNode;

/** The packaged node and its peer export spans, each to a collector of its own. */
class TracingIT {

    private static SpanCollector own;
    private static SpanCollector peers;
    private static TestMesh mesh;
    private static RawHttp http;

    @BeforeAll
    static void start() throws IOException {
        own = new SpanCollector();
        peers = new SpanCollector();
        mesh = TestMesh.of(2)
                .processes(1)
                .settings(number -> List.of((number == 1 ? own : peers).setting()))
                .start();
        mesh.awaitLinked();
        TestMesh.fullStatus(mesh.node(1).client());
        http = new RawHttp(mesh.node(1));
    }

    @AfterAll
    static void stop() {
        mesh.close();
        own.close();
        peers.close();
    }

    @Test
    void oneRequestIsFollowedThroughAllSixLayersWithPreparedBeans() throws IOException {
        String trace = "0123456789abcdef".repeat(2);

        RawHttp.Answer answer = http.raw("GET /api/v1/status HTTP/1.1\r\nHost: 127.0.0.1\r\n" + http.authorisation()
                + "traceparent: 00-" + trace + "-1122334455667788-01\r\n");

        assertThat(answer.traceId()).isEqualTo(trace);
        JsonNode request = own.served(trace, "GET /api/v1/status");
        assertThat(request.path("parentId").asString()).isEqualTo("1122334455667788");
        for (Layer layer : Layer.values()) {
            assertThat(own.parent(own.parent(own.served(trace, layer.id() + "/Status"))))
                    .isEqualTo(request);
        }
        assertThat(mesh.node(1).process().log()).contains("AOT-processed");
        assertThat(http.raw("GET /actuator/prometheus HTTP/1.0\r\nHost: 127.0.0.1\r\n")
                        .text())
                .contains(
                        "mesh_local_calls_seconds_bucket{kind=\"unary\",layer=\"trust\",method=\"Trust/Status\",status=\"OK\"");
    }

    @Test
    void refusalsHaveATraceWithTheirStatus() throws IOException {
        String noToken = http.raw("GET /api/v1/status HTTP/1.1\r\nHost: 127.0.0.1\r\ntraceparent: junk\r\n")
                .traceId();
        String noLayer = http.call("PUT", "log-levels/none", "application/json", "{\"level\":\"info\"}")
                .traceId();

        assertThat(own.served(noToken, "GET").at("/tags/mesh.status").asString())
                .isEqualTo("401");
        assertThat(own.served(noLayer, "PUT /api/v1/log-levels/{layer}")
                        .at("/tags/mesh.status")
                        .asString())
                .isEqualTo("400");
    }

    @Test
    void onlyTheChosenLayerLogsMoreAndItsLinesNameTheTrace() throws IOException {
        mesh.node(1).mesh("config", "log", "debug", "--layer", "trust").done();

        String trace = http.call("GET", "status", "", "").traceId();

        assertThat(mesh.node(1).process().log().lines().filter(line -> line.endsWith(" traceId=" + trace)))
                .anyMatch(line -> line.contains("Trust/Status"))
                .noneMatch(line -> line.contains("State/Status"));
        assertThat(mesh.node(1).process().log().lines()).noneMatch(line -> line.endsWith("traceId="));
    }

    @Test
    void traceContextNeverReachesAPeer() throws IOException {
        List<byte[]> received = new CopyOnWriteArrayList<>();
        ((InProcessNode) mesh.node(2))
                .bean("gatewayLinkFanout", LinkFanout.class)
                .add(new LinkListener() {
                    @Override
                    public void frame(Link link, Frame frame) {
                        received.add(frame.payload().clone());
                    }
                });
        String capsule = TestMesh.publishCapsule(mesh.node(2), new byte[50_000], "theirs")
                .capsule()
                .capsuleId();
        await().atMost(TestMesh.LIMIT)
                .until(() -> TestMesh.capsuleIds(mesh.node(1)).contains(capsule));

        String publication = publish("visible-to-the-peer");
        String fetch =
                http.call("POST", "capsules/" + capsule + "/fetch", "", "").traceId();

        // Both traces reach the last call before the network, and the listener sees what is sent there.
        own.served(publication, "Gossip/PublishTogether");
        own.served(fetch, "Gateway/OpenStream");
        await().atMost(TestMesh.LIMIT).until(() -> Needles.holds("visible-to-the-peer", received));
        flush(mesh.node(2), peers);
        assertThat(peers.spans.toString()).doesNotContain(publication, fetch).doesNotContainIgnoringCase("ServeStream");
        for (JsonNode span : own.spans) {
            for (String id :
                    List.of(span.path("traceId").asString(), span.path("id").asString())) {
                assertThat(Needles.holds(id, received)
                                || Needles.holds(HexFormat.of().parseHex(id), received))
                        .as("%s", span)
                        .isFalse();
            }
        }
    }

    @Test
    void spansHoldNoLinkKeyFileNameOrCircuitPath(@TempDir Path work) throws IOException {
        Path file = Files.writeString(work.resolve("walrus.txt"), "walrus");
        String link = mesh.node(1).mesh("share", file, "--as", "walrus").done();
        mesh.node(2).mesh("get", link, "-o", work.resolve("copy")).done();
        publish("walrus");
        assertThat(http.call("POST", "zones/walrus/root", "", "").status()).isEqualTo(200);
        for (String path : List.of(
                "circuits",
                "zones/" + link,
                "capsules/walrus",
                "walrus",
                "status?walrus=1",
                "capsules/" + "ab".repeat(32),
                "peers/" + TestMesh.address(mesh.node(2)))) {
            http.call("GET", path, "", "");
        }
        http.call("WALRUS", "status", "", "");
        flush(mesh.node(1), own);
        flush(mesh.node(2), peers);

        List<JsonNode> spans =
                Stream.concat(own.spans.stream(), peers.spans.stream()).toList();
        assertThat(spans.toString())
                .contains("/zones/{zone}/root", "routing/acquire", "NOT_FOUND")
                .doesNotContainIgnoringCase("walrus", link);
        for (JsonNode span : spans) {
            assertThat(span.propertyNames())
                    .isSubsetOf(
                            "traceId",
                            "id",
                            "parentId",
                            "kind",
                            "name",
                            "timestamp",
                            "duration",
                            "localEndpoint",
                            "tags");
            assertThat(span.path("tags").propertyNames())
                    .allMatch(key -> key.matches("mesh\\.(layer|status)|otel\\..*|error"));
            assertThat(span.at("/tags/error").asString("")).isEmpty();
            // Every link, key and node address has a longer run of letters and digits than any method name.
            assertThat(span.path("name") + " " + span.path("tags")).doesNotContainPattern("[A-Za-z0-9]{24}");
        }
    }

    private static String publish(String name) throws IOException {
        RawHttp.Answer answer =
                http.call("POST", "capsules?version=1&name=" + name, "application/octet-stream", "content");
        assertThat(answer.status()).as(answer.text()).isEqualTo(201);
        return answer.traceId();
    }

    /** A node exports spans in order, so all earlier spans have arrived once that of a new request has. */
    private static void flush(TestNode node, SpanCollector collector) throws IOException {
        collector.served(new RawHttp(node).call("GET", "settings", "", "").traceId(), "GET /api/v1/settings");
    }
}
