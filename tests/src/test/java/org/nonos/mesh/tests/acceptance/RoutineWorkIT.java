package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.run.FreePorts;

/** An operator does routine work on a node that keeps running. */
class RoutineWorkIT {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static int metricsPort;
    private static TestMesh mesh;
    private static TestNode node;

    @BeforeAll
    static void start() throws Exception {
        metricsPort = FreePorts.tcp();
        mesh = TestMesh.of(2)
                .settings(number -> number == 1
                        ? List.of("--mesh.gateway.metrics-port=" + metricsPort, "--mesh.gateway.health-min-peers=1")
                        : List.of())
                .start();
        node = mesh.node(1);
    }

    @AfterAll
    static void stop() {
        mesh.close();
    }

    private static String token(String file) throws IOException {
        return Files.readString(node.folder().resolve("gateway").resolve(file)).strip();
    }

    private static HttpResponse<String> get(URI url, String token) throws IOException, InterruptedException {
        return HTTP.send(
                HttpRequest.newBuilder(url)
                        .header("Authorization", "Bearer " + token)
                        .build(),
                BodyHandlers.ofString());
    }

    private static URI onMetricsPort(String path) {
        return URI.create("http://127.0.0.1:" + metricsPort + path);
    }

    private static HttpRequest fromPage(String path, RawHttp.Login login) {
        return HttpRequest.newBuilder(node.client().url().resolve(path + login.query()))
                .header("Cookie", login.cookie())
                .build();
    }

    @Test
    void aReplacedTokenStopsWorkingAtOnceAlsoForAnOpenPage() throws Exception {
        String old = token("admin-token");
        String read = token("read-token");
        URI status = node.client().url().resolve("api/v1/status");
        RawHttp.Login login = new RawHttp(node).signIn();
        HttpResponse<InputStream> events = HTTP.send(fromPage("api/v1/events", login), BodyHandlers.ofInputStream());
        assertThat(events.statusCode()).isEqualTo(200);
        FutureTask<Long> following = new FutureTask<>(() -> events.body().transferTo(OutputStream.nullOutputStream()));
        Thread.startVirtualThread(following);

        assertThat(node.mesh("config", "replace-token").done()).doesNotContain(token("admin-token"));

        assertThat(get(status, old).statusCode()).isEqualTo(401);
        assertThat(HTTP.send(fromPage("api/v1/status", login), BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(401);
        await().atMost(TestMesh.LIMIT).until(following::isDone);
        assertThat(get(status, token("admin-token")).statusCode()).isEqualTo(200);
        assertThat(get(status, read).statusCode()).isEqualTo(200);

        // This client was made with the old token, as that of a running follow is.
        node.client().send(NodeApi.status());
        try (NodeClient reader = new NodeClient(node.client().url().toString(), read)) {
            assertThatThrownBy(() -> reader.send(NodeApi.replaceToken("admin"))).hasMessageContaining("read-only");
        }
        assertThat(node.client().send(NodeApi.replaceToken("read")).secret()).isEqualTo(token("read-token"));
        assertThat(get(status, read).statusCode()).isEqualTo(401);
    }

    @Test
    void theMetricsPortOpensNothingElseAndItsHealthRequiresPeers() throws Exception {
        String admin = token("admin-token");
        assertThat(get(onMetricsPort("/actuator/prometheus"), "none").body()).contains("mesh_gateway_links");
        for (String path : List.of("/api/v1/status", "/", "/login?token=" + admin, "/healthz/../api/v1/status")) {
            assertThat(get(onMetricsPort(path), admin).statusCode()).isEqualTo(404);
        }
        await().atMost(TestMesh.LIMIT)
                .until(() -> get(onMetricsPort("/healthz"), "none").statusCode() == 200);

        mesh.node(2).stop();

        await().atMost(TestMesh.LIMIT).untilAsserted(() -> {
            HttpResponse<String> health = get(onMetricsPort("/healthz"), "none");
            assertThat(health.statusCode()).isEqualTo(503);
            assertThat(health.body()).contains("GATEWAY-TOO-FEW-PEERS");
        });
        assertThat(get(onMetricsPort("/readyz"), "none").statusCode()).isEqualTo(200);
    }

    private static Typed check(String change) {
        return node.mesh("config", "check", "--running", "--set", change);
    }

    @Test
    void theRunningNodeChecksItsEditedFileAndProposedChanges() throws IOException {
        assertThat(check("mesh.state.storage.quota-bytes=5GB").done()).contains("are good");
        assertThat(check("MESH_STATE_STORAGE_QUOTABYTES=lots").refused()).contains("MESH_STATE_STORAGE_QUOTABYTES");
        assertThat(check("MESH_STATE_ROOM=5GB").refused()).contains("no setting MESH_STATE_ROOM");
        assertThat(check("mesh.gateway.drain-seconds=9999").refused()).contains("0 to 600");
        assertThat(check("mesh.realm-key-file=" + node.folder().resolve("absent"))
                        .refused())
                .contains("mesh.realm-key-file names");

        Path file =
                Files.writeString(node.folder().resolve("mesh.properties"), "\nmesh.state.storage.qouta-bytes=5GB\n");
        Typed checked = node.mesh("config", "check", "--running");
        Files.delete(file);

        assertThat(checked.status()).isEqualTo(78);
        assertThat(checked.err()).contains("line 2", "did you mean mesh.state.storage.quota-bytes");
        assertThat(node.mesh("config", "show").done())
                .contains("mesh.gateway.health-min-peers=1")
                .doesNotContain("quota-bytes", "#");
    }
}
