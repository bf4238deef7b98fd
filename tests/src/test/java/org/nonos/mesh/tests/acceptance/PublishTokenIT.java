package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.token.CreatedTokenJson;
import org.nonos.mesh.admin.token.PublishTokenApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.MeshCtl;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.zone.ZoneLink;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;

/** Node 1 owns the zone and takes the job's requests, and node 2 is its peer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PublishTokenIT {

    private static final String LABEL = "stable.shop";
    private static final String OWN = "/api/v1/rollouts/" + LABEL + "/";
    private static final String ID = "a".repeat(64);
    private static final int QUOTA_BYTES = 2_000_000;

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    @TempDir
    Path work;

    private TestMesh mesh;
    private TestNode node;
    private String token;
    private String otherRelease;

    @BeforeAll
    void start() throws IOException {
        mesh = TestMesh.of(2)
                .settings("--mesh.state.storage.quota-bytes=" + QUOTA_BYTES)
                .start();
        mesh.awaitLinked();
        node = mesh.node(1);
        token = node.mesh("rollout", "token", "create", "Stable.Shop").done();
        otherRelease =
                TestMesh.publishCapsule(node, new byte[1], "other").capsule().capsuleId();
        node.client().send(ZoneApi.setLabel("shop", "internal", otherRelease));
    }

    @AfterAll
    void stop() {
        http.close();
        mesh.close();
    }

    @Test
    void jobsOnEmptyMachinesPublishAndGoBackWithoutLearningTheLink() throws IOException {
        Typed first = publishFromAnEmptyMachine("one");
        ZoneJson zone = node.client().send(ZoneApi.find("shop"));
        assertThat(zone.labels()).containsEntry("stable", first.id());
        mesh.node(2).mesh("name", "add", "shop", zone.link()).done();
        mesh.node(2).mesh("seed", LABEL, "--follow", "--report").done();

        Typed second = publishFromAnEmptyMachine("two", "--wait", "--retain", "1");
        Typed status = withToken(token, "rollout", "status", LABEL, "--wait", "--json");

        assertThat(node.client().send(ZoneApi.find("shop")).labels()).containsEntry("stable", second.id());
        assertThat(status.done()).contains(second.id());
        assertThat(second.err()).contains("a publish token cannot lower that");
        assertThat(withToken(token, "rollout", "undo", LABEL).done())
                .contains(first.id().substring(0, 8));
        assertThat(withToken(token, "rollout", "undo", LABEL).done())
                .contains("already names capsule " + first.id().substring(0, 8));
        assertThat(withToken(token, "rollout", "status", LABEL, "--wait", "--capsule", second.id())
                        .status())
                .isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(holds(otherRelease)).isTrue();
        String link =
                ZoneLink.parse(zone.link()).asOptional().orElseThrow().address().secretText();
        assertThat(List.of(first, second, status).toString()).doesNotContain(link, token, "internal", otherRelease);
    }

    @Test
    void onlyADownloadTokenOfItsLabelReadsAPrivateRelease() throws IOException {
        String release = publishAs("stable.depot", "private code");
        String other = publishAs("beta.depot", "other code");
        node.mesh("seed", "stable.depot", "--follow").done();
        String download = "Bearer "
                + node.mesh("rollout", "token", "create", "stable.depot", "--download")
                        .done();
        String readOnly = "Bearer "
                + Files.readString(node.folder().resolve("gateway/read-token")).strip();
        String content = "GET /api/v1/capsules/" + release + "/content";

        assertThat(send(content, "", "Authorization", readOnly).statusCode()).isEqualTo(403);
        assertThat(send(content, "", "Authorization", download).body()).isEqualTo("private code");
        assertThat(send(content.replace(release, other), "", "Authorization", download)
                        .statusCode())
                .isEqualTo(403);
        assertThat(routes("stable.depot")
                        .filter(it -> send(it, "", "Authorization", download).statusCode() != 403))
                .containsExactly("GET /api/v1/follows/stable.depot");
        assertThat(send("GET /api/v1/capsules/" + otherRelease + "/content", "", "Authorization", readOnly)
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void overRestAFollowKeepsItsDelayAndAPromotionReplacesOnlyWhatItNames() throws IOException {
        String seen = publishAs("stable.kiosk", "one");
        String admin = "Bearer "
                + Files.readString(node.folder().resolve("gateway/admin-token")).strip();
        String follow = "PUT /api/v1/follows/stable.kiosk";
        send(follow, "{\"action\":\"seed\",\"delay\":\"10m\"}", "Authorization", admin);
        assertThat(send(follow, "{\"action\":\"seed\",\"live\":true}", "Authorization", admin)
                        .body())
                .containsPattern("\"delay\" ?: ?\"10m\"");

        publishAs("canary.kiosk", "two");
        String newer = publishAs("stable.kiosk", "urgent repair");
        String promotion = "{\"from\":\"canary.kiosk\",\"ifCurrent\":\"%s\"}";
        String promote = "POST /api/v1/rollouts/stable.kiosk/promote";
        assertThat(send(promote, promotion.formatted(seen), "Authorization", admin)
                        .body())
                .contains("release-superseded");
        assertThat(send(promote, promotion.formatted(newer), "Authorization", admin)
                        .statusCode())
                .isEqualTo(200);
    }

    private String publishAs(String label, String text) throws IOException {
        return node.mesh("capsule", "publish", Files.writeString(work.resolve("app.txt"), text), "--as", label)
                .id();
    }

    @Test
    void everyRouteButThoseOfPublishingIsRefused() {
        assertThat(routes(LABEL)).hasSizeGreaterThan(100);
        assertThat(routes(LABEL).filter(this::isAdmitted))
                .containsExactlyInAnyOrder(
                        "POST " + OWN + "approval-requests",
                        "POST " + OWN + "approvals",
                        "POST " + OWN + "begin",
                        "POST " + OWN + "proofs",
                        "POST " + OWN + "check",
                        "POST " + OWN + "capsules",
                        "POST " + OWN + "patches",
                        "POST " + OWN + "releases",
                        "POST " + OWN + "undo",
                        "PUT " + OWN + "candidates/" + ID,
                        "GET " + OWN + "status");
        assertThat(Stream.of("internal.shop", "stable.shop2")
                        .flatMap(this::routes)
                        .filter(it -> it.contains("/rollouts/")))
                .isNotEmpty()
                .noneMatch(this::isAdmitted);
        assertThat(List.of("GET /actuator", "GET " + OWN + "../internal.shop/status", "DELETE " + OWN + "status"))
                .noneMatch(this::isAdmitted);
    }

    @Test
    void theTokenDoesNotSignInToThePage() {
        assertThat(send("GET /login?token=" + token, "").statusCode()).isEqualTo(401);
        assertThat(send("POST /login", "{\"token\":\"" + token + "\"}").statusCode())
                .isEqualTo(401);
        String cookie = "mesh-admin-" + node.client().url().getPort() + "=" + token;
        assertThat(send("GET " + OWN + "status", "", "Cookie", cookie).statusCode())
                .isEqualTo(401);
    }

    @Test
    void theLabelCannotBePointedAtAnythingButItsOwnUploads() {
        for (String target : List.of(otherRelease, ID, "shop", TestMesh.address(node))) {
            assertThat(send("POST " + OWN + "releases", "{\"capsuleId\": \"" + target + "\"}")
                            .statusCode())
                    .isBetween(400, 409);
        }
        assertThat(send("POST " + OWN + "patches", "{\"capsuleId\": \"" + otherRelease + "\"}")
                        .statusCode())
                .isEqualTo(404);
        assertThat(send("PUT " + OWN + "candidates/" + otherRelease, "").statusCode())
                .isBetween(400, 409);
    }

    @Test
    void anUploadEvictsNothing() throws IOException {
        byte[] large = new byte[QUOTA_BYTES * 2 / 3];
        String cached =
                TestMesh.publishCapsule(mesh.node(2), large, "cached").capsule().capsuleId();
        await().atMost(TestMesh.LIMIT).until(() -> TestMesh.capsuleIds(node).contains(cached));
        node.mesh("get", cached, "-o", work.resolve("large")).done();

        assertThat(withToken(token, "capsule", "publish", work.resolve("large"), "--as", LABEL)
                        .refused())
                .contains("may not evict");
        assertThatThrownBy(() -> upload(BodyPublishers.ofByteArray(large))).hasMessageContaining("may not evict");
        assertThatThrownBy(() -> upload(BodyPublishers.ofInputStream(InputStream::nullInputStream)))
                .hasMessageContaining("Content-Length");
        assertThat(holds(cached)).isTrue();
    }

    @Test
    void aBuildThatContainsTheTokenIsRefused() throws IOException {
        Path script = Files.writeString(work.resolve("app.js"), "const env = '" + token + "';");
        assertThat(node.mesh("capsule", "publish", script).refused())
                .contains("a node's token")
                .doesNotContain(token);
        assertThatThrownBy(() -> upload(BodyPublishers.ofFile(script))).hasMessageContaining("a node's token");
    }

    @Test
    void aRevokedTokenIsRefusedAtOnce() throws IOException {
        CreatedTokenJson created = node.client().send(PublishTokenApi.create("nightly.shop", "the old runner"));
        Object[] publish = {"capsule", "publish", Files.writeString(work.resolve("app"), "app"), "--as", "nightly.shop"
        };
        withToken(created.secret(), publish).done();
        assertThat(node.mesh("rollout", "token", "list").done())
                .contains(created.token().tokenId(), "nightly.shop", "the old runner")
                .doesNotContain(created.secret());

        node.mesh("rollout", "token", "revoke", created.token().tokenId()).done();

        Typed refused = withToken(created.secret(), publish);
        assertThat(refused.status()).isEqualTo(ExitCode.DENIED);
        assertThat(refused.err()).contains("revoked");
    }

    /** The job is a process of its own, because its environment is the subject. */
    private Typed publishFromAnEmptyMachine(String text, String... options) throws IOException {
        Path home = Files.createTempDirectory(work, "home");
        Path build = Files.createTempDirectory(work, "build");
        Files.writeString(build.resolve("index.html"), text);
        List<Object> words =
                new ArrayList<>(List.of("env", "-i", "LC_ALL=C.UTF-8", "HOME=" + home, "MESH_TOKEN=" + token));
        words.addAll(List.of(
                System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-Duser.home=" + home));
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), MeshCtl.class.getName()));
        words.addAll(List.of(
                "capsule",
                "publish",
                build,
                "--as",
                LABEL,
                "--url",
                node.client().url()));
        words.addAll(List.of(options));
        Typed job = Typed.other(words.toArray());
        job.done();
        assertThat(home).isEmptyDirectory();
        return job;
    }

    private Typed withToken(String secret, Object... words) throws IOException {
        Path file = Files.writeString(work.resolve("token"), secret);
        return Typed.mesh(
                work.resolve("none"),
                Stream.concat(
                                Stream.of(words),
                                Stream.of("--url=" + node.client().url(), "--token-file=" + file))
                        .toArray());
    }

    private void upload(HttpRequest.BodyPublisher body) {
        try (NodeClient job = new NodeClient(node.client().url().toString(), token)) {
            job.send(RolloutApi.upload(LABEL, body, "app", "1", CapsuleApi.DEFAULT_DATA_SHARDS, null, null));
        }
    }

    private boolean holds(String capsule) {
        return node.client().send(CapsuleApi.show(capsule)).held();
    }

    /** Returns the method and path of every route that needs a token, with this label for its variables. */
    private Stream<String> routes(String label) {
        return ((InProcessNode) node)
                        .bean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class)
                        .getHandlerMethods()
                        .keySet()
                        .stream()
                        .flatMap(route -> route.getMethodsCondition().getMethods().stream()
                                .flatMap(method -> route.getPatternsCondition().getPatterns().stream()
                                        .map(path -> method + " " + path)))
                        .filter(it -> !it.matches("GET /(login|healthz)|(POST|DELETE) /login"))
                        .map(it -> it.replace("{capsuleId}", ID).replaceAll("\\{.*?}", label));
    }

    private boolean isAdmitted(String route) {
        HttpResponse<String> answer = send(route, "");
        return answer.statusCode() != 403 || !answer.body().contains(ErrorCodes.PUBLISH_ONLY_TOKEN);
    }

    private HttpResponse<String> send(String route, String json) {
        return send(route, json, "Authorization", "Bearer " + token);
    }

    private HttpResponse<String> send(String route, String json, String header, String value) {
        String[] parts = route.split(" /", 2);
        HttpRequest request = HttpRequest.newBuilder(URI.create(node.client().url() + parts[1]))
                .method(parts[0], BodyPublishers.ofString(json))
                .headers("Content-Type", "application/json", header, value)
                .timeout(TestMesh.LIMIT)
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }
}
