package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.run.FreePorts;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneLink;

/** Node 1 publishes and visits, node 2 declares a hidden site in its settings, and node 3 follows by command. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RolloutIT {

    private static final TrapdoorKey KEY = TrapdoorKey.fromSeed(1);
    private static final String SHOP = "stable.shop";

    @TempDir
    Path work;

    /** The declared follow outlasts its test, and so does its folder. */
    @TempDir
    static Path volume;

    private TestMesh mesh;
    private TestNode publisher;
    private TestNode declared;
    private TestNode commanded;

    @BeforeAll
    void start() throws IOException {
        mesh = TestMesh.of(3).start();
        publisher = mesh.node(1);
        declared = mesh.node(2);
        commanded = mesh.node(3);
    }

    @BeforeEach
    void awaitLinks() {
        mesh.awaitLinked();
    }

    @AfterAll
    void stop() {
        mesh.close();
    }

    @Test
    void visitorsSeeOnlyGoodVersionsAndNoError() throws Exception {
        String first = publishSite("one", true, true);
        String link = linkOf("shop");
        String port = "127.0.0.1:" + FreePorts.tcp();
        Path shared = volume.resolve("shop");
        String setting = "--mesh.gateway.follows=start " + SHOP + " link=" + link + " probe=/health require="
                + KEY.name() + " listen=" + port + " folder=" + shared;
        declared.restart(setting);
        commanded.mesh("name", "add", "shop", link).done();
        String open = commanded
                .mesh("capsule", "start", SHOP, "--follow", "--public", "--probe", "/health", "--require", KEY.name())
                .done()
                .strip();
        awaitBoth("current", first, first);
        String hidden = "http://" + follow(declared, SHOP).address() + "/";

        assertThat(new SiteVisitor(commanded).curl("--fail", open))
                .as("a node opens its own public address")
                .isEqualTo("one");
        assertThat(browse(declared, SHOP)).as("a follow's link names its zone").isEqualTo("one");
        assertDelivered("one", port, shared);
        try (Visits atNode = new Visits(open);
                Visits anonymous = new Visits(hidden)) {
            String second = publishSite("two", true, true);
            awaitBoth("current", second, second);
            atNode.awaitPages("one", "two");
            anonymous.awaitPages("one", "two");
            awaitBoth("failed", publishSite("broken", false, true), second);
            assertReported("404", link);
            awaitBoth("failed", publishSite("unproved", true, false), second);
            assertReported("carries no proof", link);
            assertDelivered("two", port, shared);

            assertThat(declared.client().send(CapsuleApi.show(first)).pinned()).isTrue();
            declared.mesh("name", "add", "alias", link).done();
            assertThat(List.of(browse(commanded, SHOP), browse(declared, "stable.alias")))
                    .containsOnly("two");
            assertThat(commanded.mesh("capsule", "start", SHOP, "--follow", "--public", "--probe", "/health", "--live"))
                    .satisfies(it -> assertThat(it.status()).isEqualTo(ExitCode.UNPROVEN))
                    .satisfies(it -> assertThat(it.err())
                            .contains("still requires", KEY.name().toString()));
            assertThat(new SiteVisitor(publisher).curl("--head", open)).containsIgnoringCase("Last-Modified");
            assertThat(new SiteVisitor(publisher).curl("--head", hidden))
                    .containsIgnoringCase("ETag")
                    .doesNotContainIgnoringCase("Last-Modified");
            publisher.mesh("zone", "set", "shop", "stable", first).done();
            awaitBoth("current", first, first);
            atNode.awaitPages("one", "two", "one");
            anonymous.awaitPages("one", "two", "one");
        }
        assertThat(declared.client().send(CapsuleApi.show(first)).holders())
                .contains(addressOf(commanded))
                .doesNotContain(addressOf(declared));
        assertThat(declared.mesh("capsule", "stop", SHOP).refused()).contains("mesh.gateway.follows");
        assertThat(commanded.mesh("capsule", "stop", first).refused()).contains(SHOP);
        assertThat(commanded
                        .mesh("capsule", "start", SHOP, "--follow", "--listen", port)
                        .refused())
                .contains(port, "in use");
        int free = FreePorts.tcp();
        assertThat(commanded
                        .mesh("capsule", "start", SHOP, "--follow", "--listen", free)
                        .done())
                .contains("http://127.0.0.1:" + free + "/");
        assertThat(pageAt("127.0.0.1:" + free)).isEqualTo("one");
        assertThat(new SiteVisitor(publisher).curl("-i", "--header", "Host: evil.example", "http://127.0.0.1:" + free))
                .startsWith("HTTP/1.1 421");
        commanded.mesh("capsule", "stop", SHOP).done();
        assertThatThrownBy(() -> pageAt("127.0.0.1:" + free)).isInstanceOf(AssertionError.class);
        assertThat(commanded.mesh("capsule", "ps").done()).doesNotContain(SHOP, first);
        assertThat(metrics(commanded)).doesNotContain(SHOP);

        FileTrees.delete(shared);
        declared.restart(setting);
        awaitState(declared, SHOP, "current", first, first);
        assertDelivered("one", port, shared);
        assertThat("http://" + follow(declared, SHOP).address() + "/").isEqualTo(hidden);
    }

    @Test
    void aSeedAndAFolderFollowALabel() throws IOException {
        publishFolder("build-1", "1");
        commanded.mesh("name", "add", "tool", linkOf("tool")).done();
        assertThat(commanded.mesh("seed", "stabel.tool", "--follow").refused()).contains("no such label");
        assertThat(commanded
                        .mesh("capsule", "publish", work, "--as", "stable.tool")
                        .refused())
                .contains("does not own");
        commanded.mesh("seed", "stable.tool", "--follow").done();
        assertThat(commanded.mesh("name", "remove", "tool").err()).contains("stable.tool", "no further versions");
        commanded.mesh("name", "add", "tool", linkOf("tool")).done();
        String hook = "echo \"$MESH_CAPSULE_VERSION\" $(ls \"$MESH_OUTPUT\") >> \"$MESH_OUTPUT.log\"";
        followOnce("--exec", hook).done();
        followOnce("--exec", hook).done();

        String second = publishFolder("build-2", "2; $(exit 1)");
        awaitState(commanded, "stable.tool", "current", second, second);
        assertThat(commanded.client().send(CapsuleApi.show(second)).name()).startsWith("build-1");
        assertThat(followOnce("--exec", hook, "--require", KEY.name()).status()).isEqualTo(ExitCode.UNPROVEN);
        assertThat(followOnce("--exec", hook).status())
                .as("the requirement stays")
                .isEqualTo(ExitCode.UNPROVEN);
        assertThat(work.resolve("copy/build-1")).exists();
        assertThat(followOnce("--exec", "exit 3", "--drop-require").refused()).contains("status 3");
        followOnce("--exec", hook).done();
        assertThat(work.resolve("copy.log")).hasContent("1 build-1\n2; $(exit 1) build-2");

        commanded.mesh("seed", "stable.tool", "--stop").done();
        assertThat(commanded.client().send(CapsuleApi.show(second)).held()).isFalse();

        String read = commanded
                .client()
                .send(ReadApi.follow("stable.tool", null, false))
                .readId();
        publish(Files.writeString(work.resolve("tool.bin"), "one file"), "--as", "stable.tool");
        await().until(() -> commanded.client().send(ReadApi.awaitNews(read)).newer());
        Typed delayed = followOnce("--delay", "10ms");
        delayed.done();
        assertThat(delayed.err()).contains("waiting");
        assertThat(work.resolve("copy/tool.bin")).hasContent("one file");
    }

    @Test
    void aRunningFolderIsInTheListAndGetsOnlyProvedArchives() throws Exception {
        String name = "stable.app";
        Path app = work.resolve("app");
        Path log = work.resolve("app.log");
        String first = publishSite(name, "one", true, true);
        commanded.mesh("name", "add", "app", linkOf("app")).done();
        Thread command = Thread.ofPlatform()
                .start(() -> commanded.mesh(
                        "follow",
                        name,
                        "-o",
                        app,
                        "--live",
                        "--unpack",
                        "--require",
                        KEY.name(),
                        "--exec",
                        "cat \"$MESH_OUTPUT/index.html\" >> \"$MESH_OUTPUT.log\""));
        try {
            await().atMost(TestMesh.LIMIT).until(() -> Files.exists(log));
            awaitState(commanded, name, "current", first, first);
            assertThat(commanded.client().send(CapsuleApi.show(first)).owners())
                    .singleElement()
                    .asString()
                    .startsWith("follow:folder-");

            awaitState(commanded, name, "failed", publishSite(name, "unproved", true, false), first);
            assertThat(commanded.mesh("capsule", "ps").done())
                    .contains(
                            name,
                            "folder",
                            app.toString(),
                            KEY.name().toString().substring(0, 16),
                            "carries no proof");
            assertThat(metrics(commanded))
                    .containsPattern("mesh_gateway_follow_failed\\{action=\"folder\".*label-.*} 1")
                    .containsPattern("mesh_gateway_follow_proof_required\\{action=\"folder\".*label-.*} 1");
            assertThat(browse(commanded, name)).isEqualTo("one");
            assertThat(commanded.mesh("capsule", "stop", name).refused()).contains("Ctrl-C");
            assertThat(commanded.mesh("seed", first, "--stop").refused()).contains("for a follow");

            String second = publishSite(name, "two", true, true);
            awaitState(commanded, name, "current", second, second);
            assertThat(log).hasContent("onetwo");
            await().atMost(TestMesh.LIMIT)
                    .until(() ->
                            !commanded.client().send(CapsuleApi.show(first)).held());
        } finally {
            command.interrupt();
            command.join();
        }
    }

    private void assertDelivered(String text, String port, Path shared) throws IOException {
        assertThat(pageAt(port)).isEqualTo(text);
        assertThat(shared.resolve("current/index.html")).hasContent(text);
    }

    private String pageAt(String port) throws IOException {
        return new SiteVisitor(publisher).curl("--fail", "--header", "Host: shop.localhost", "http://" + port + "/");
    }

    /** Returns what a browser on the node's own machine gets under the label. */
    private static String browse(TestNode node, String name) throws IOException {
        SiteVisitor visitor = new SiteVisitor(node);
        return visitor.curl("--fail", "--location", visitor.local(name));
    }

    private Typed followOnce(Object... options) {
        return commanded.mesh(Stream.concat(
                        Stream.of("follow", "stable.tool", "--once", "-o", work.resolve("copy")), Stream.of(options))
                .toArray());
    }

    private void assertReported(String cause, String link) throws IOException {
        String secret =
                ZoneLink.parse(link).asOptional().orElseThrow().address().secretText();
        assertThat(declared.mesh("capsule", "ps").done()).contains(SHOP, "failed", "(two)", cause);
        assertThat(declared.mesh("capsule", "ps", "--json").done())
                .contains("\"items\"", "\"follows\"", cause)
                .doesNotContain(secret);
        assertThat(declared.mesh("status", "--json").out())
                .contains("GATEWAY-FOLLOW-FAILED", cause)
                .doesNotContain(secret);
        assertThat(declared.mesh("config", "show").done())
                .contains("mesh.gateway.follows")
                .doesNotContain(secret);
        assertThat(metrics(declared))
                .containsPattern("mesh_gateway_follow_failed\\{.*label-.*} 1")
                .doesNotContain("stable.shop")
                .contains("mesh_gateway_follow_confirmed_age_seconds{", "mesh_gateway_follow_switches_total{")
                .doesNotContain(secret);
    }

    private static String metrics(TestNode node) throws IOException {
        return new SiteVisitor(node)
                .curl(
                        "--fail",
                        URI.create(String.valueOf(node.client().loginUrl())).resolve("/actuator/prometheus"));
    }

    private String publishFolder(String name, String version) throws IOException {
        Path folder = Files.createDirectory(work.resolve(name));
        Files.writeString(folder.resolve(name), version);
        return publish(folder, "--as", "stable.tool", "--version-label", version, "--public");
    }

    private String publishSite(String text, boolean healthy, boolean proved) throws IOException {
        return publishSite(SHOP, text, healthy, proved);
    }

    private String publishSite(String label, String text, boolean healthy, boolean proved) throws IOException {
        Path site = work.resolve("site.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(site))) {
            for (String name : List.of("index.html", healthy ? "health" : "other")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(text.getBytes(UTF_8));
            }
        }
        List<Object> words = new ArrayList<>(List.of(site, "--as", label, "--version-label", text));
        if (proved) {
            Bytes32 hash = Hashes.sha256(Files.readAllBytes(site));
            words.add("--proof=" + Files.writeString(work.resolve("proof"), KEY.proofJson(hash)));
            words.add("--key=" + Files.writeString(work.resolve("key"), KEY.keyJson()));
            words.add("--inputs=" + Files.writeString(work.resolve("inputs"), KEY.inputsJson(hash)));
            words.add("--hash-inputs=1,2");
        }
        return publish(words.toArray());
    }

    private String publish(Object... words) {
        return publisher
                .mesh(Stream.concat(Stream.of("capsule", "publish"), Stream.of(words))
                        .toArray())
                .id();
    }

    private String linkOf(String zone) {
        return publisher.client().send(ZoneApi.find(zone)).link();
    }

    private static String addressOf(TestNode node) {
        return node.client().send(NodeApi.status()).onionAddress();
    }

    private static FollowJson follow(TestNode node, String name) {
        return node.client().send(FollowApi.show(name));
    }

    private void awaitBoth(String state, String wanted, String running) {
        awaitState(declared, SHOP, state, wanted, running);
        awaitState(commanded, SHOP, state, wanted, running);
    }

    private static void awaitState(TestNode node, String name, String state, String wanted, String running) {
        await().atMost(TestMesh.LIMIT).untilAsserted(() -> {
            FollowJson follow = follow(node, name);
            assertThat(follow)
                    .as("%s", follow)
                    .extracting("state", "wanted.capsuleId", "running.capsuleId")
                    .containsExactly(state, wanted, running);
        });
    }

    /** Requests a site over the mesh until it is closed, and notes each answer or error that differs from the one before. */
    private final class Visits implements AutoCloseable {
        private final List<String> pages = new CopyOnWriteArrayList<>();
        private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        private final Future<?> visiting;

        Visits(String url) {
            pages.add(await(url + " is reachable").atMost(TestMesh.LIMIT).until(() -> visit(url), "one"::equals));
            visiting = timer.scheduleWithFixedDelay(() -> note(visit(url)), 0, 50, TimeUnit.MILLISECONDS);
        }

        private String visit(String url) {
            try {
                return new SiteVisitor(publisher).curl("--fail", url);
            } catch (IOException | AssertionError e) {
                return e.toString();
            }
        }

        private void note(String page) {
            if (!page.equals(pages.getLast())) {
                pages.add(page);
            }
        }

        void awaitPages(String... expected) {
            await().atMost(TestMesh.LIMIT).until(() -> pages.size() >= expected.length || visiting.isDone());
            assertThat(pages).containsExactly(expected);
        }

        @Override
        public void close() {
            timer.close();
        }
    }
}
