package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nonos.mesh.tests.acceptance.PageIT.shows;
import static org.nonos.mesh.tests.acceptance.SiteVisitor.awaited;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.run.FreePorts;
import org.nonos.mesh.zone.RootKey;
import tools.jackson.databind.json.JsonMapper;

/** Names in a real browser, curl, ssh and git. Alice's node is killed at the start; her mirror also hosts services. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Weight(Weight.HEAVY)
class SitesIT {

    private static final String TITLE = "document.title";

    @TempDir
    static Path work;

    private final byte[] download = new byte[70_000];
    private final AtomicInteger webRequests = new AtomicInteger();
    private TestMesh mesh;
    private SiteVisitor host;
    private SiteVisitor reader;
    private HttpServer web;
    private String aliceLink;
    private int sshPort;

    private static Path site(String folder, String title) throws IOException {
        return Files.writeString(
                        Files.createDirectories(work.resolve(folder)).resolve("index.html"),
                        "<title>" + title + "</title>")
                .getParent();
    }

    @BeforeAll
    void start() throws Exception {
        new Random(1).nextBytes(download);
        Path folder = site("alice", "Alice");
        Files.write(folder.resolve("download"), download);
        Files.writeString(folder.resolve("worker.js"), "onfetch = event => event.respondWith(fetch(event.request));");
        Files.writeString(
                folder.resolve("latin.html"),
                "<meta charset=iso-8859-1><title>café</title>",
                StandardCharsets.ISO_8859_1);
        Files.copy(Path.of("src/test/resources/minute.webm"), folder.resolve("minute.webm"));
        startWebServer();
        sshPort = FreePorts.tcp();
        mesh = TestMesh.of(3).processes(1, 3).start();
        mesh.awaitLinked();
        SiteVisitor alice = new SiteVisitor(mesh.node(1));
        host = new SiteVisitor(mesh.node(2));
        reader = new SiteVisitor(mesh.node(3));
        alice.typed(
                        "mirror",
                        "use",
                        host.typed("mirror", "invite", "--quota", "9M").done())
                .done();
        alice.typed("zone", "set", "site", "git", expose(sshPort, 22)).done();
        alice.typed("zone", "set", "site", "app", expose(web.getAddress().getPort(), 80))
                .done();
        aliceLink = alice.typed("share", folder, "--as", "site").done();
        alice.node().process().kill();
        reader.typed("name", "add", "alice", aliceLink).done();
        reader.typed("share", site("mallory", "Mallory"), "--as", "mallory").done();
    }

    /** Stands for a hosted application, and for a page on the internet, which has no content policy. */
    private void startWebServer() throws IOException {
        web = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", exchange -> {
            try (exchange) {
                webRequests.addAndGet(exchange.getRequestURI().getPath().equals("/worker.js") ? 1 : 0);
                byte[] page = ("<title>App</title>"
                                + new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                        .getBytes(UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "text/html");
                exchange.sendResponseHeaders(200, page.length);
                exchange.getResponseBody().write(page);
            }
        });
        web.start();
    }

    private String expose(int target, int port) throws IOException {
        return JsonMapper.shared()
                .readTree(host.typed("expose", target, "--as", port, "--public", "--json")
                        .done())
                .required("address")
                .asString();
    }

    @AfterAll
    void stop() throws IOException {
        web.stop(0);
        try (TestMesh nodes = mesh) {
            nodes.tellLogs();
            assertThat(reader.node().process().log())
                    .doesNotContain(aliceLink.substring(5, 25), "alice", "ERROR", "Exception");
        }
    }

    private Browser browserWithPac() throws IOException {
        return SiteVisitor.browser("--proxy-pac-url=" + pacUrl(reader.socks()));
    }

    /** As the node shows it to a browser that reaches it at this address, which may be forwarded. */
    private String pacUrl(String address) throws IOException {
        try (Socket socket =
                new Socket("127.0.0.1", URI.create("http://" + reader.socks()).getPort())) {
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: " + address + "\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("data:"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void aBrowserThatStartsWhileTheNodeIsDownResolvesNoName() throws IOException {
        try (Browser browser = SiteVisitor.browser("--proxy-pac-url=" + pacUrl("127.0.0.1:" + FreePorts.tcp()))) {
            assertThatThrownBy(() -> browser.open("http://alice.mesh/"))
                    .hasMessageContaining("ERR_PROXY_CONNECTION_FAILED");
        }
    }

    @Test
    void aJumpHostLeadsToTheStanzaOfTheManual() throws IOException {
        String told = reader.node()
                .process()
                .launcher("ssh", "-G", "-J", "alice.mesh", "localhost")
                .refused();
        assertThat(told).contains("Host *.mesh", "CanonicalizeHostname no", "VerifyHostKeyDNS no");
        assertThat(Path.of("../docs/sites.md")).content().contains(told.substring(told.indexOf("Host *.mesh")));
    }

    @Test
    void aNameOpensInASecureOriginOfItsOwn() throws IOException {
        String url = reader.typed("open", "alice", "--print").done();
        try (Browser browser = SiteVisitor.browser()) {
            browser.open(reader.local("alice") + "?a=1");
            shows(browser, "[document.title, isSecureContext, location]", "Alice,true," + url + "?a=1");
            browser.evaluate(
                    "document.body.innerHTML = '<video id=film src=minute.webm></video>'; film.onloadeddata = () => film.currentTime = 50");
            shows(browser, "[film.currentTime, film.seeking, film.seekable.end(0)]", "50,false,59");
            assertThat(
                            awaited(
                                    browser,
                                    "await navigator.serviceWorker.register('worker.js') && (await navigator.serviceWorker.ready).scope"))
                    .isEqualTo(url);
            browser.open(url + "latin");
            shows(browser, TITLE, "café");

            browser.open(reader.local("mallory"));
            browser.evaluate("location = '/.mesh/" + aliceLink.substring(5) + "/latin'");
            shows(browser, TITLE, "Open this site?");
            browser.screenshot(Path.of("target", "site-question.png"));
            shows(browser, "document.links.length", "1");
            browser.evaluate("document.links[0].click()");
            shows(browser, "[document.title, location]", "café," + url + "latin");
        }
    }

    @Test
    void noSiteReadsAnothersStorageNotEvenUnderItsFormerName() throws IOException {
        try (Browser browser = browserWithPac()) {
            for (String url : List.of(reader.local("friend"), "http://friend.mesh/")) {
                reader.node().client().send(ReadApi.addName("friend", "alice", true));
                browser.open(url);
                browser.evaluate(
                        "localStorage.a = 1; for (const to of ['', 'localhost', 'mesh']) document.cookie = 'a=1; Domain=' + to");
                shows(browser, "[document.title, localStorage.a, document.cookie]", "Alice,1,a=1");
                reader.node().client().send(ReadApi.addName("friend", "mallory", true));
                browser.open(url);
                shows(browser, "[document.title, localStorage.a, document.cookie]", "Mallory,,");
            }
        }
    }

    @Test
    void noPageProbesNamesOrReachesTheAdminApi() throws IOException {
        List<String> names = Stream.of("alice", "nobody", "app.alice")
                .flatMap(it -> Stream.of(reader.local(it), "http://" + it + ".mesh/"))
                .toList();
        String api = reader.node().client().url().resolve("/api/v1/").toString();
        try (Browser browser = browserWithPac()) {
            browser.open(reader.node().client().loginUrl());
            await("signed in")
                    .atMost(TestMesh.LIMIT)
                    .until(() -> browser.requested().contains(api + "status"));
            names.forEach(browser::open);
            for (String page : List.of(
                    reader.open("mallory"),
                    "http://outside.localhost:" + web.getAddress().getPort() + "/")) {
                browser.open(page);
                assertThat(awaited(browser, probe(page))).isEqualTo("basic");
                for (String url : Stream.concat(names.stream(), Stream.of(reader.open("alice")))
                        .toList()) {
                    assertThat(awaited(browser, probe(url + "worker.js")))
                            .as(url)
                            .isEqualTo("TypeError: Failed to fetch");
                }
                assertThat(awaited(browser, "(await fetch('" + api + "names', {credentials: 'include'})).text()"))
                        .startsWith("TypeError");
                awaited(
                        browser,
                        "fetch('" + api
                                + "capsules?name=forged', {method: 'POST', mode: 'no-cors', credentials: 'include', body: 'x'})");
                for (String url : names) {
                    browser.open(page);
                    browser.evaluate("location = '" + url + "worker.js'");
                    shows(browser, TITLE, "Open this site?");
                }
            }
        }
        assertThat(webRequests).hasValue(0);
        assertThat(reader.node().client().list(CapsuleApi.list()))
                .noneMatch(it -> it.name().equals("forged"));
        assertThat(reader.curl("-i", "-H", "Sec-Fetch-Site: cross-site", reader.local("alice")))
                .startsWith("HTTP/1.1 403")
                .isEqualTo(reader.curl("-i", "-H", "Sec-Fetch-Site: cross-site", reader.local("nobody")));
        for (String rebound : List.of("alice.mesh", "other.example")) {
            assertThat(reader.curl(
                            "-i",
                            "-H",
                            "Host: " + reader.socks().replace("127.0.0.1", rebound),
                            "http://" + reader.socks()))
                    .startsWith("HTTP/1.1 421");
        }
    }

    private static String probe(String url) {
        return "(await fetch('" + url
                + "', {mode: 'no-cors', credentials: 'include', referrerPolicy: 'no-referrer'})).type";
    }

    @Test
    void programsReachZonesAndServicesByName() throws IOException {
        assertThat(reader.curl("http://Alice.mesh./", "http://" + aliceLink.split("[:+]")[1] + ".mesh/"))
                .isEqualTo("<title>Alice</title>".repeat(2));
        assertThat(reader.curl("-d", "posted", "http://app.alice.mesh/")).isEqualTo("<title>App</title>posted");
        assertThat(reader.curl("-i", "-d", "posted", reader.open("app.alice")))
                .contains("default-src 'self'")
                .endsWith("<title>App</title>posted");
        assertThat(reader.curl("-i", reader.open("app.alice:81")))
                .startsWith("HTTP/1.1 502")
                .contains("port 81");
        assertThat(reader.curl("-i", "http://app.alice.mesh:81/")).startsWith("HTTP/1.1 502");
        assertThat(reader.node().process().launcher("connect", "alice.mesh", 22).err())
                .contains("labels before it: app, git");
        assertThat(reader.node()
                        .process()
                        .launcher("connect", "git.alice.mesh", 23)
                        .err())
                .contains("port 23");
    }

    @Test
    void sshAndGitGoToALabel() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/sshd")), "skipped without openssh-server");
        if (Files.isWritable(Path.of("/run"))) {
            Files.createDirectories(Path.of("/run/sshd"));
        }
        Path key = work.resolve("key");
        Path repository = site("repository", "Cloned");
        Typed.other("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key).done();
        Typed.other(
                        "sh",
                        "-c",
                        "cd \"$0\" && git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm a",
                        repository)
                .done();
        Process sshd = new ProcessBuilder(
                        "/usr/sbin/sshd",
                        "-De",
                        "-f/dev/null",
                        "-h" + key,
                        "-oListenAddress=127.0.0.1:" + sshPort,
                        "-oStrictModes=no",
                        "-oPidFile=none",
                        "-oUsePAM=yes",
                        "-oAuthorizedKeysFile=" + key + ".pub")
                .start();
        try {
            assertThat(sshd.errorReader().readLine()).contains("listening");
            Path config = Files.writeString(
                    work.resolve("config"),
                    "BatchMode yes\nStrictHostKeyChecking no\nUserKnownHostsFile /dev/null\nIdentityFile " + key);
            String login = System.getProperty("user.name") + "@git.alice.mesh";
            Typed ran = reader.node()
                    .process()
                    .launcher("ssh", "-F", config, login, "echo", "--help", "--json", "; exit 7");
            assertThat(ran.status() + " " + ran.out()).as(ran.err()).isEqualTo("7 --help --json\n");
            String ssh = "'%s' ssh --data '%s' -F '%s'"
                    .formatted(
                            Path.of("../mesh").toAbsolutePath(), reader.node().folder(), config);
            Typed.other("git", "clone", "-c", "core.sshCommand=" + ssh, login + ":" + repository, work.resolve("clone"))
                    .done();
            assertThat(work.resolve("clone/index.html")).hasContent("<title>Cloned</title>");
        } finally {
            sshd.destroy();
        }
    }

    @Test
    void aFolderIsListedAndEachFailureSaysWhatToDo() throws IOException {
        Path folder = Files.createDirectories(work.resolve("photos/May <b>"));
        Files.writeString(folder.resolve("50% & more?.txt"), "found");
        String link = host.typed("share", folder.getParent()).done();
        NodeClient owner = host.node().client();
        String zone = owner.send(ZoneApi.find(link)).zoneId();
        try (Browser browser = SiteVisitor.browser()) {
            browser.open(reader.open(link));
            browser.open(browser.evaluate("document.querySelector('td a').href"));
            shows(browser, "document.querySelector('h1').textContent", "May <b>");
            browser.screenshot(Path.of("target", "site-listing.png"));
            String file = browser.evaluate("document.querySelector('td a').href");
            assertThat(reader.curl(file)).isEqualTo("found");

            owner.send(ZoneApi.renew(zone, 1L));
            reloadUntil(browser, "This link has expired");
            browser.open(browser.evaluate("document.links[0].href"));
            shows(browser, TITLE, "May <b>");
            host.typed("withdraw", link).done();
            reloadUntil(browser, "This link was withdrawn");
            assertThat(reader.curl("-i", file)).startsWith("HTTP/1.1 410");

            Map.of(
                            "nobody",
                            "mesh name add",
                            "www.alice",
                            "has no label www",
                            link.substring(5, 20) + link.substring(21),
                            "copy it again",
                            RootKey.generate(new Random(2)).address().secretText(),
                            "cannot be reached",
                            "0".repeat(34),
                            "mesh open")
                    .forEach((name, advice) -> {
                        browser.open(reader.local(name));
                        assertThat(browser.evaluate("document.querySelector('main').innerText"))
                                .contains(advice);
                    });
        }
    }

    private static void reloadUntil(Browser browser, String title) {
        await(title).atMost(TestMesh.LIMIT).untilAsserted(() -> {
            browser.evaluate("var old = true; location.reload()");
            shows(browser, "[typeof old, document.readyState]", "undefined,complete");
            assertThat(browser.evaluate(TITLE)).isEqualTo(title);
        });
    }

    @Test
    void theOwnerSeesANewVersionAtOnce() throws IOException {
        for (String title : List.of("first", "second")) {
            reader.typed("share", site("draft", title), "--as", "draft").done();
            assertThat(reader.curl("http://draft.mesh/")).contains(title);
        }
    }

    @Test
    void anotherFolderOfTheSameNameGetsItsOwnAddressAndAReplacementIsSaid() throws IOException {
        String first =
                host.typed("capsule", "publish", site("blog/dist", "blog")).id();
        String blog = host.typed("capsule", "start", first).done();
        Typed other = host.typed("capsule", "publish", site("shop/dist", "shop"));
        assertThat(other.err()).contains("dist-2", "--name");
        Typed shop = host.typed("capsule", "start", other.id());
        assertThat(shop.done()).isNotEqualTo(blog);
        assertThat(shop.err()).doesNotContain("replaces");
        Typed next = host.typed(
                "capsule",
                "start",
                host.typed("capsule", "publish", site("blog/dist", "blog 2")).id());
        assertThat(next.done()).isEqualTo(blog);
        assertThat(next.err()).contains("replaces capsule " + first);
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(reader.curl(blog, shop.done()))
                        .isEqualTo("<title>blog 2</title><title>shop</title>"));
        try (Browser browser = browserWithPac()) {
            browser.open(blog);
            assertThat(awaited(browser, "(await fetch('" + shop.done() + "')).text()"))
                    .contains("shop");
            for (String target : List.of(shop.done(), other.id())) {
                browser.open(reader.typed("open", target, "--print").done());
                shows(browser, "[document.title, typeof crypto.subtle]", "shop,object");
            }
        }
    }

    @Test
    void twoHundredDownloadsAtOnceAllComplete() throws IOException {
        String capsule = host.typed("capsule", "publish", work.resolve("alice")).id();
        String hosted = host.typed("capsule", "start", capsule).done();
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(reader.curl(hosted)).contains("Alice"));
        for (String url : List.of(reader.open("alice"), "http://" + capsule + ".capsule.mesh/", hosted)) {
            Path got = Files.createTempDirectory(work, "got");
            reader.curl(
                    "-fZ",
                    "--parallel-immediate",
                    "--parallel-max",
                    200,
                    "-o",
                    got.resolve("#1"),
                    url + "download?[1-200]");
            for (int number = 1; number <= 200; number++) {
                assertThat(Arrays.mismatch(Files.readAllBytes(got.resolve("" + number)), download))
                        .as(url)
                        .isNegative();
            }
        }
    }
}
