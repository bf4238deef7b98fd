package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.run.FreePorts;

/** Node 1 publishes a site. A browser takes each page from one replica and its script from another, as behind a load balancer. */
class ReplicasIT {

    private static final String LABEL = "stable.shop";

    @TempDir
    Path work;

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();

    @Test
    void pageLoadsSurviveRolloutsAndTheSiteWorksBehindNginx() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/sbin/nginx")), "skipped without nginx");
        try (TestMesh mesh = TestMesh.of(4).start();
                client) {
            mesh.awaitLinked();
            publish(mesh.node(1), 0);
            int quick = follow(mesh, 2, "--listed");
            // A hidden site reacts later, and the third replica almost certainly does not switch during this test.
            List<Integer> ports = List.of(quick, follow(mesh, 3), follow(mesh, 4, "--listed", "--delay", "0s..30d"));
            for (int release = 1; release <= 2; release++) {
                String script = publish(mesh.node(1), release);
                await().atMost(TestMesh.LIMIT)
                        .pollInterval(Duration.ofMillis(10))
                        .until(() -> get(quick, "").body().equals(script));
                for (int port : ports.reversed()) {
                    assertThat(get(port, script).body()).isEqualTo("script " + release);
                }
                assertThat(get(quick, scriptOf(release - 1)).body()).isEqualTo("script " + (release - 1));
            }
            assertThat(get(ports.getLast(), "").body()).isEqualTo(scriptOf(0));
            assertThat(get(quick, scriptOf(9)).statusCode()).isEqualTo(404);
            assertThat(new Figures(mesh.node(2).client()).scrape().lines())
                    .anyMatch(it -> it.matches("mesh_gateway_site_requests_seconds_count.*site=.label-.*4xx.* 1"));
            assertWorksBelowAPathOfNginx(quick);

            mesh.node(1).mesh("rollout", "undo", LABEL).done();
            await().atMost(TestMesh.LIMIT).until(() -> get(quick, "").body().equals(scriptOf(1)));
            assertThat(get(quick, scriptOf(2)).statusCode()).isEqualTo(404);
        }
    }

    private void assertWorksBelowAPathOfNginx(int site) throws IOException, InterruptedException {
        int proxy = FreePorts.tcp();
        Files.writeString(
                work.resolve("conf"),
                "daemon off; master_process off; pid pid; events {} http { access_log off; server { listen 127.0.0.1:%d; location /shop/ { proxy_pass http://127.0.0.1:%d/; } } }"
                        .formatted(proxy, site));
        Process nginx = new ProcessBuilder("/usr/sbin/nginx", "-p", work.toString(), "-c", "conf", "-e", "log").start();
        try {
            await().atMost(TestMesh.LIMIT)
                    .ignoreExceptions()
                    .until(() -> get(proxy, "shop/").statusCode() == 200);
            assertThat(get(proxy, "shop/docs").body()).isEqualTo("docs");
            assertThat(get(proxy, "shop/" + scriptOf(2)).headers().firstValue("Cache-Control"))
                    .contains("max-age=31536000, immutable");
        } finally {
            nginx.destroyForcibly().waitFor();
        }
    }

    private static String scriptOf(int release) {
        return "assets/app-B" + release + "x_k2Qa.js";
    }

    /** Returns the path of the script, which is also the text of the page. */
    private String publish(TestNode publisher, int release) throws IOException {
        Path site = work.resolve("site" + release);
        Files.createDirectories(site.resolve("assets"));
        Files.writeString(Files.createDirectories(site.resolve("docs")).resolve("index.html"), "docs");
        Files.writeString(site.resolve("index.html"), scriptOf(release));
        Files.writeString(site.resolve(scriptOf(release)), "script " + release);
        publisher
                .mesh("capsule", "publish", site, "--name", "shop", "--as", LABEL)
                .done();
        return scriptOf(release);
    }

    private static int follow(TestMesh mesh, int number, String... options) throws IOException {
        int port = FreePorts.tcp();
        TestNode node = mesh.node(number);
        node.mesh(
                        "name",
                        "add",
                        "shop",
                        mesh.node(1).client().send(ZoneApi.show("shop")).link())
                .done();
        node.mesh(Stream.concat(
                                Stream.of("capsule", "start", LABEL, "--follow", "--listen=" + port),
                                Stream.of(options))
                        .toArray())
                .done();
        return port;
    }

    private HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path))
                        .timeout(TestMesh.LIMIT)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
