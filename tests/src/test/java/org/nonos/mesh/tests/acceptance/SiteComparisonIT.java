package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.apps.hosting.service.runtime.RunningTree;
import org.nonos.mesh.ctl.run.FreePorts;
import org.nonos.mesh.protocol.wire.Hashes;
import org.springframework.web.util.UriUtils;

/** Real sites from nginx, from a zone and from a capsule: the answers and the browser's console must agree. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SiteComparisonIT {

    private static final String SHOP = "stable.shop";
    private static final Path NGINX = Path.of("/usr/sbin/nginx");

    /** Types that nginx's table lacks, or has from before RFC 9239 and RFC 7303. */
    private static final String NEWER_TYPES =
            "text/javascript js; application/xml xml; application/gzip gz; application/json map; application/manifest+json webmanifest; text/markdown md;";

    @TempDir
    Path work;

    private TestMesh mesh;
    private SiteVisitor visitor;

    @BeforeAll
    void start() throws IOException {
        mesh = TestMesh.of(1).start();
        visitor = new SiteVisitor(mesh.node(1));
    }

    @AfterAll
    void stop() {
        mesh.close();
    }

    @Test
    @Tag("long")
    void pythonsManual() throws IOException {
        compare(
                copy("/usr/share/doc/python3/html"),
                "=404",
                Map.of(
                        "",
                        "Library Reference",
                        "library/os.html",
                        "os.environ",
                        // One hit, whose summary is the last thing that the search fetches.
                        "search.html?q=reptiles",
                        "nothing to do with reptiles"));
    }

    @Test
    @Tag("long")
    void sqlitesManual() throws IOException {
        compare(
                copy("/usr/share/doc/sqlite3"),
                "=404",
                Map.of("", "What Is SQLite", "lang_select.html", "SELECT", "atomiccommit.html", "Atomic Commit"));
    }

    @Test
    void aViteApp() throws IOException {
        assumeTrue(Typed.other("sh", "-c", "command -v npm").status() == 0, "skipped without npm");
        Path app = copy("src/test/resources/vite-app");
        Typed.other(
                        "timeout",
                        300,
                        "npm",
                        "--prefix",
                        app,
                        "ci",
                        "--ignore-scripts",
                        "--no-audit",
                        "--no-fund",
                        "--prefer-offline")
                .done();
        build(app);
        compare(
                app.resolve("dist"),
                "/200.html",
                Map.of("", "café at / in 21px", "app/route", "café at /app/route in 21px"));
        assertThatAnOpenPageSurvivesASwitch(app);
    }

    private static void build(Path app) throws IOException {
        Typed.other("timeout", 300, "npm", "--prefix", app, "run", "build").done();
        Files.createSymbolicLink(app.resolve("dist/200.html"), Path.of("index.html"));
    }

    private void assertThatAnOpenPageSurvivesASwitch(Path app) throws IOException {
        List<String> removed =
                List.of("old.html", "report-20261231.pdf", "assets/terms-B7x_k2Qa.pdf", "assets/page-B7x_k2Qa.html");
        for (String path : removed) {
            Files.writeString(app.resolve("dist/" + path), "removed");
        }
        String first = rollOut(app);
        String chunk = paths(app.resolve("dist")).stream()
                .filter(it -> it.matches("assets/cart-.*js"))
                .findFirst()
                .orElseThrow();
        try (Browser browser = SiteVisitor.browser()) {
            browser.open(visitor.open(SHOP));
            PageIT.shows(browser, "document.body.innerText", "café at / in 21px");
            Files.writeString(app.resolve("src/cart.js"), "export const cart = 'second cart';");
            build(app);
            assertThat(app.resolve("dist/" + chunk)).doesNotExist();
            rollOut(app);
            SiteVisitor.awaited(browser, "location.hash = 'cart'");
            PageIT.shows(browser, "document.body.innerText", "first cart");
        }
        assertThat(hosted(chunk, "text/html")).contains("first cart").endsWith("200");
        for (String path : removed) {
            assertThat(hosted(path, "*/*")).endsWith("404");
        }
        mesh.node(1).client().send(MirrorApi.deny(List.of(first)));
        assertThat(hosted(chunk, "*/*")).endsWith("404");
    }

    /** The publisher follows its own label, so it does not matter that no other node takes the label. */
    private String rollOut(Path app) {
        String id = visitor.typed("capsule", "publish", app.resolve("dist")).id();
        mesh.node(1).client().send(ZoneApi.setLabel("shop", "stable", id));
        visitor.typed("capsule", "start", SHOP, "--follow", "--public").done();
        return id;
    }

    /** Returns the body and the status with which the follow answers visitors from the mesh. */
    private String hosted(String path, String accept) throws IOException {
        // A node has no circuit to itself, so the request goes to the listener at which such circuits end.
        int port = ((InProcessNode) mesh.node(1))
                .bean("gatewayRunningTree", RunningTree.class)
                .activities()
                .values()
                .iterator()
                .next()
                .localPort();
        return visitor.curl(
                "-H",
                "Accept: " + accept,
                "-w",
                "%{http_code}",
                "-H",
                "Host: shop.mesh",
                "http://127.0.0.1:" + port + "/" + path);
    }

    /** Debian's manuals link to scripts of other packages. */
    private Path copy(String folder) throws IOException {
        assumeTrue(
                Files.exists(Path.of(folder, "index.html")) && Files.exists(NGINX),
                "skipped without nginx and " + folder);
        Typed.other("cp", "-RL", folder, work.resolve("site")).done();
        return work.resolve("site");
    }

    /** @param pages each with a text that it shows once its scripts have run */
    private void compare(Path site, String fallback, Map<String, String> pages) throws IOException {
        List<String> ours = List.of(
                visitor.open(visitor.typed("share", site).done()),
                visitor.open(visitor.typed("capsule", "publish", site).id()));
        List<String> paths = paths(site);
        int port = FreePorts.tcp();
        String theirs = "http://127.0.0.1:" + port + "/";
        Process nginx = nginx(site, port, fallback);
        try (Browser browser = SiteVisitor.browser()) {
            await("nginx listens").atMost(TestMesh.LIMIT).until(() -> Files.exists(work.resolve("pid")));
            for (String header : List.of("Accept-Encoding: gzip", "Range: bytes=1000-1999")) {
                List<String> expected = answers(theirs, paths, header);
                assertThat(expected).anyMatch(it -> it.contains(" 20"));
                for (String url : ours) {
                    List<String> actual = answers(url, paths, header);
                    assertThat(IntStream.range(0, paths.size())
                                    .filter(i -> !actual.get(i).equals(expected.get(i)))
                                    .mapToObj(i -> actual.get(i) + " but nginx: " + expected.get(i)))
                            .as(header)
                            .isEmpty();
                }
            }
            Set<String> expected = console(browser, theirs, pages);
            ours.forEach(url -> assertThat(console(browser, url, pages)).isEqualTo(expected));
            System.out.println(paths.size() + " paths agree with nginx; console: " + expected);
        } finally {
            nginx.destroy();
        }
    }

    /** Every file and folder, and some that do not exist. */
    private static List<String> paths(Path site) throws IOException {
        try (Stream<Path> all = Files.walk(site)) {
            return Stream.concat(
                            all.flatMap(it -> {
                                String path =
                                        UriUtils.encodePath(site.relativize(it).toString(), UTF_8);
                                return Files.exists(it.resolve("index.html"))
                                        ? Stream.of(path + "?a=1", path + "/")
                                        : Stream.of(path);
                            }),
                            Stream.of("none", "no/such/", "index"))
                    .toList();
        }
    }

    private Process nginx(Path site, int port, String fallback) throws IOException {
        Path config = Files.writeString(work.resolve("nginx.conf"), """
                daemon off; master_process off; pid pid; events {}
                http {
                  access_log off; client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
                  include /etc/nginx/mime.types; types { %s } default_type application/octet-stream;
                  server { listen 127.0.0.1:%d; root %s; location / { try_files $uri $uri.html $uri/ %s; } }
                }
                """.formatted(NEWER_TYPES, port, site, fallback));
        return new ProcessBuilder(NGINX.toString(), "-p", work.toString(), "-e", "error.log", "-c", config.toString())
                .start();
    }

    /** Status and redirect of each path; for a success also media type and a hash of the bytes. */
    private List<String> answers(String url, List<String> paths, String header) throws IOException {
        Path bodies = Files.createTempDirectory(work, "bodies");
        Path list = Files.write(
                work.resolve("urls"),
                IntStream.range(0, paths.size())
                        .mapToObj(i -> "url=" + url + paths.get(i) + "\noutput=" + bodies.resolve("" + i))
                        .toList());
        List<String> lines = visitor.curl(
                        "-K",
                        list,
                        "--compressed",
                        "-H",
                        header,
                        "-w",
                        "%{http_code} %{redirect_url}|%{content_type}\\n")
                .replace(url, "/")
                .lines()
                .toList();
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            String line = lines.get(i);
            Path body = bodies.resolve("" + i);
            answers.add(paths.get(i) + " "
                    + (line.startsWith("2")
                            ? line.replaceFirst(";.*", "") + " "
                                    + Hashes.sha256(Files.exists(body) ? Files.readAllBytes(body) : new byte[0])
                                            .hex()
                            : line.replaceFirst("\\|.*", "")));
        }
        return answers;
    }

    /** The browser asks for the icon when it likes, so that request does not count. */
    private static Set<String> console(Browser browser, String url, Map<String, String> pages) {
        pages.forEach((page, text) -> {
            browser.open(url + page);
            PageIT.shows(browser, "/" + text.replace("/", ".") + "/i.test(document.body.innerText)", "true");
        });
        return browser.complaints().stream()
                .filter(it -> it.contains(url) && !it.contains("favicon.ico"))
                .map(it -> it.replace(url, "/"))
                .collect(Collectors.toSet());
    }
}
