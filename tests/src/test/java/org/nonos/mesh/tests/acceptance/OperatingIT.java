package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nonos.mesh.tests.acceptance.Typed.mesh;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.capsule.TestModules;
import org.nonos.mesh.ctl.run.FreePorts;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.DataFormat;

/** What an operator does over the years, on two real nodes. The second has a quota of 1 MB. */
class OperatingIT {
    private static TestMesh nodes;
    private static TestNode first;
    private static TestNode second;

    @TempDir
    Path folder;

    @BeforeAll
    static void begin() throws IOException {
        nodes = TestMesh.of(2)
                .processes(1)
                .settings(number -> number == 2 ? List.of("--mesh.state.storage.quota-bytes=1 MB") : List.of())
                .start();
        nodes.awaitLinked();
        first = nodes.node(1);
        second = nodes.node(2);
    }

    @AfterAll
    static void end() throws IOException {
        nodes.tellLogs();
        nodes.close();
    }

    private static String publish(TestNode node, int bytes, String name) throws IOException {
        PublishedJson published = TestMesh.publishCapsule(node, new byte[bytes], name);
        String id = published.capsule().capsuleId();
        nodes.awaitEverywhere(id, published.receipt().receiptId());
        return id;
    }

    private static boolean holds(TestNode node, String id) {
        return node.client().send(CapsuleApi.show(id)).held();
    }

    @Test
    void theOldestUnpinnedCopyGivesWayAndNothingGoesInVain() throws Exception {
        List<String> ids = new ArrayList<>(List.of(publish(second, 220_000, "own")));
        for (String name : List.of("pinned", "old", "young", "new")) {
            ids.add(publish(first, 220_000, name));
            TestMesh.fetch(second, ids.getLast());
            TestMesh.content(second, ids.getLast());
            second.client().send(CapsuleApi.pin(ids.get(1)));
        }
        assertThat(TestMesh.fetch(second, publish(first, 700_000, "too large")).failure())
                .contains("quota of 1.0 MB");
        assertThat(ids).map(id -> holds(second, id)).containsExactly(true, true, false, true, true);
        assertThat(second.mesh("capsule", "remove", ids.get(1)).err()).contains("unpin it first");
        second.mesh("capsule", "unpin", ids.get(1)).done();
        ids.forEach(id -> second.client().send(CapsuleApi.remove(id)));
        assertThat(second.client().send(CapsuleApi.storage()).usedBytes()).isZero();
        assertThat(second.folder().resolve("state/content/" + ids.get(1).substring(0, 2) + "/" + ids.get(1)))
                .doesNotExist();
    }

    @Test
    void fetchesThatExceedTheQuotaTogetherSucceedInTurn() throws Exception {
        List<Callable<String>> fetches = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            String id = publish(first, 400_000, "one of five " + i);
            fetches.add(() -> {
                second.mesh("capsule", "fetch", id, "-o", folder.resolve(id)).done();
                return id;
            });
        }
        List<String> ids = new ArrayList<>();
        try (ExecutorService together = Executors.newCachedThreadPool()) {
            for (Future<String> fetch : together.invokeAll(fetches)) {
                ids.add(fetch.get());
            }
        }
        assertThat(ids).allSatisfy(id -> assertThat(folder.resolve(id)).hasBinaryContent(new byte[400_000]));
        assertThat(ids).filteredOn(id -> holds(second, id)).hasSize(2);

        ids.forEach(id -> nodes.nodes().forEach(node -> node.client().send(CapsuleApi.remove(id))));
        await().atMost(TestMesh.LIMIT)
                .until(() -> ids.stream()
                        .allMatch(id -> first.client()
                                .send(CapsuleApi.show(id))
                                .holders()
                                .isEmpty()));
        assertThat(second.mesh("capsule", "fetch", ids.getFirst()).err()).contains("no known holder has it");
    }

    @Test
    void quotaAndSizeLimitAreCheckedBeforeAFolderIsRead() throws Exception {
        try (RandomAccessFile sparse =
                new RandomAccessFile(folder.resolve("large").toFile(), "rw")) {
            // Reading would find this, and end with another message.
            sparse.write(Files.readAllBytes(first.folder().resolve("gateway/identity.key")));
            sparse.setLength(2_000_000);
            assertThat(second.mesh("capsule", "publish", folder).err()).contains("quota of 1.0 MB");
            sparse.setLength(65L << 30);
            assertThat(second.mesh("capsule", "publish", folder).err()).contains("max-capsule-bytes");
        }
    }

    @Test
    void aFolderComesBackAsItWas() throws Exception {
        Path sent = folder.resolve("sent");
        Files.createDirectories(sent.resolve("nothing/in it"));
        for (String name : List.of("-rf", " two  spaces ", "new\nline", ".hidden", "x".repeat(255))) {
            Files.createFile(sent.resolve(name));
        }
        for (int i = 0; i < 2_000; i++) {
            Files.writeString(sent.resolve("small" + i), "file " + i);
        }
        Typed.other("chmod", "+x", sent.resolve("small7")).done();
        String id = first.mesh("capsule", "publish", sent).id();
        second.mesh("capsule", "fetch", id, "-o", folder.resolve("back")).done();
        Typed.other("diff", "-r", sent, folder.resolve("back")).done();
        assertThat(folder.resolve("back/small7")).isExecutable();
        assertThat(TestMesh.content(
                        first,
                        first.mesh("capsule", "publish", folder.resolve("back")).id()))
                .isEqualTo(TestMesh.content(first, id));
        String hostile = TestMesh.publishCapsule(
                        first, TestModules.zip(Map.of("../outside", new byte[1])), "x.folder.zip")
                .capsule()
                .capsuleId();
        assertThat(first.mesh("capsule", "fetch", hostile, "-o", folder.resolve("x"))
                        .err())
                .contains("../outside has a path outside the archive");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("sent", "back");
    }

    @ParameterizedTest
    @CsvSource({"backup, restore, true", "identity export, identity import, false"})
    void whatWasSavedFromARunningNodeIsThatNodeAgain(String save, String bring, boolean withContent) throws Exception {
        String address = TestMesh.address(first);
        String before = publish(first, 100_000, "before " + save);
        Object[] restore = (bring + " " + folder.resolve("saved")).split(" ");
        first.mesh((Object[]) (save + " " + folder.resolve("saved")).split(" ")).done();
        publish(first, 100, "after " + save);
        assertThat(first.mesh(restore).err()).contains("not empty");
        first.stop();
        Files.move(first.folder(), folder.resolve("lost"));
        first.mesh(restore).done();
        first.restart();
        nodes.awaitLinked();
        nodes.awaitAgreement();
        assertThat(TestMesh.address(first)).isEqualTo(address);
        assertThat(holds(first, before)).isEqualTo(withContent);
        assertThat(TestMesh.fetch(second, withContent ? before : publish(first, 9, "anew"))
                        .state())
                .isEqualTo("done");
        assertThat(second.client().get("trust").toString()).doesNotContain("distrusted");
    }

    @Test
    void aBanEndsTheLinkUntilItIsLifted() throws Exception {
        String other = TestMesh.address(second);
        first.mesh("peers", "ban", other).done();
        await().until(() -> TestMesh.linkedPeers(first).isEmpty());
        String endpoint = "127.0.0.1:" + nodes.linkPorts().get(1);
        assertThat(first.mesh("peers", "add", other, endpoint).err()).contains("banned");
        assertThat(first.folder().resolve("gateway/bans")).hasContent(other);
        first.mesh("config", "log", "DEBUG", "--layer", "gateway").done();
        first.mesh("peers", "unban", other).done();
        first.mesh("peers", "add", other, endpoint).done();
        assertThat(first.process().log()).containsPattern("\\d{4}-\\d\\d-\\d\\dT.* DEBUG LinkTable");
    }

    @Test
    void aNamedNodeIsShownAndFoundByItsName() throws Exception {
        nodes.awaitLinked();
        String other = TestMesh.address(second);
        first.mesh("peers", "name", other.substring(0, 8), " Zu\u0308rich  2").done();
        for (List<String> view : List.of(List.of("peers"), List.of("peers", "gossip"), List.of("trust"))) {
            await().untilAsserted(() -> assertThat(first.mesh(view.toArray()).done())
                    .contains("Zürich 2")
                    .doesNotContain(other.substring(0, 8)));
        }
        assertThat(first.mesh("trust", "zürich 2", "--json").done()).contains(other);
        assertThat(first.mesh("peers", "name", TestMesh.address(first), "ZÜRICH 2")
                        .refused())
                .contains("Another node has that name");
        assertThat(first.mesh("peers", "name", other, TestMesh.address(first).substring(0, 8))
                        .refused())
                .contains("address begins like that name");
        assertThat(first.mesh("peers", "name", other, "two\nlines").refused()).contains("1 to 32 letters");
        assertThat(new PeerNames(first.folder().resolve("gateway")).all().values())
                .containsExactly("Zürich 2");

        first.mesh("peers", "unname", "Zürich 2").done();
        assertThat(first.mesh("peers").done()).contains(other.substring(0, 8));
    }

    @Test
    void theReadTokenOnlyLooksAndNoSpellingGetsPastTheGuard() throws Exception {
        String token = "--token-file=" + first.folder().resolve("gateway/read-token");
        String url = first.client().url().toString();
        assertThat(mesh(folder, "status", token, "--url", url).done()).contains(TestMesh.address(first));
        assertThat(mesh(folder, "invite", token, "--url", url).status()).isEqualTo(77);
        for (String path : List.of(
                "%61pi/v1/status",
                "api;x/v1/status", "%763/api-docs", "actuator/", "actuator/health/../../api/v1/status")) {
            assertThat(Typed.other("curl", "-si", "--noproxy", "*", "--path-as-is", url + path)
                            .done())
                    .as(path)
                    .startsWith("HTTP/1.1 401")
                    .containsIgnoringCase("WWW-Authenticate: Bearer");
        }
    }

    @Test
    void settingsAreCheckedWithoutAStartAndANewerFolderIsRefused() throws Exception {
        first.process().launcher("config", "check").done();
        Files.writeString(folder.resolve("mesh.properties"), "mesh.gateway.link-port=70000");
        assertThat(Typed.launcher(folder, "config", "check"))
                .matches(it -> it.status() == 78 && it.err().contains("link-port"));
        DataFolder.open(folder.resolve("layer")).close();
        Files.writeString(folder.resolve("layer/format"), (DataFormat.CURRENT + 1) + "\n");
        assertThatThrownBy(() -> DataFolder.open(folder.resolve("layer"))).hasMessageContaining("later release");
    }

    @Test
    void thePageWorksBehindNginxWithTlsInASubPath() throws Exception {
        assumeTrue(
                Browser.program().isPresent()
                        && Files.exists(Path.of("/usr/sbin/nginx"))
                        && Files.exists(Path.of("/usr/bin/zbarimg")),
                "skipped without Chromium, nginx and zbar-tools");
        TestMesh.fetch(second, publish(first, 300_000, "for the page"));
        int port = FreePorts.tcp();
        Process nginx = nginx(port, second.client().url().toString());
        try (Browser browser = Browser.start(
                Browser.program().get(),
                Files.createTempDirectory(Path.of("target").toAbsolutePath(), "browser"),
                "--ignore-certificate-errors")) {
            await("nginx listens").atMost(TestMesh.LIMIT).until(() -> Files.exists(folder.resolve("pid")));
            browser.open(second.client()
                            .loginUrl()
                            .replace(second.client().url().toString(), "https://localhost:" + port + "/mesh/")
                    + "#operator");
            PageIT.shows(
                    browser,
                    "document.getElementById('events').textContent.includes('This node fetched capsule')",
                    "true");
            new PageUser(browser).press("#parts", "State");
            PageIT.shows(browser, "document.getElementById('storage').textContent.includes('of 1.00 MB')", "true");
            PageUser user = new PageUser(browser);
            user.press("nav", "Friends");
            user.press("#invite", "Create invitation");
            PageIT.shows(browser, "document.getElementById('details').open", "true");
            PageIT.shows(browser, "document.querySelectorAll('#details .qr').length", "1");
            browser.screenshot(Path.of("target", "page-invitation.png"));
            assertThat(Typed.other(
                                    "zbarimg",
                                    "-q",
                                    "--raw",
                                    "-Sdisable",
                                    "-Sqrcode.enable",
                                    "target/page-invitation.png")
                            .done())
                    .isEqualTo(browser.evaluate("document.querySelector('#details code').textContent"));
            browser.press("Escape");
            user.press("nav", "Share");
            browser.drop(Files.writeString(folder.resolve("proxied.txt"), "through the proxy"));
            user.get(user.createLink());
            assertThat(user.download(folder, "proxied.txt")).hasContent("through the proxy");
            user.press("nav", "Operator");
            user.press("#parts", "Trust");
            user.press("#peers", "Why");
            PageIT.shows(browser, "document.getElementById('details').textContent.includes('Linked at')", "true");
            browser.press("Escape");
            browser.resize(390, 1_900);
            browser.darken();
            PageIT.shows(browser, "document.documentElement.scrollWidth <= 390", "true");
            browser.screenshot(Path.of("target", "page-telephone.png"));
            assertThat(browser.complaints()).isEmpty();

            user.press("#parts", "Overview");
            PageIT.shows(browser, "document.getElementById('live').textContent", "live");
            nginx.destroy();
            nginx.waitFor();
            // As during a restart of the node, nothing listens behind the proxy.
            nginx = nginx(port, "http://127.0.0.1:" + FreePorts.tcp() + "/");
            user.sees("#health", "HTTP 502");
            user.sees("#live", "not connected");
            nginx.destroy();
            nginx.waitFor();
            nginx = nginx(port, second.client().url().toString());
            PageIT.shows(browser, "document.getElementById('live').textContent", "live");
        } finally {
            nginx.destroy();
            nginx.waitFor();
        }
    }

    private Process nginx(int port, String nodeUrl) throws IOException {
        Typed.other(
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "rsa:2048",
                        "-nodes",
                        "-subj",
                        "/CN=localhost",
                        "-keyout",
                        folder.resolve("key"),
                        "-out",
                        folder.resolve("certificate"))
                .done();
        String documented =
                Files.readString(Path.of("../packaging/nginx.conf")).replace("http://127.0.0.1:8640/", nodeUrl);
        Files.writeString(
                folder.resolve("conf"),
                "daemon off; master_process off; pid pid; events {} http { access_log off; server { listen 127.0.0.1:%d ssl; ssl_certificate certificate; ssl_certificate_key key; %s } }"
                        .formatted(port, documented));
        return new ProcessBuilder("/usr/sbin/nginx", "-p", folder.toString(), "-c", "conf", "-e", "log").start();
    }
}
