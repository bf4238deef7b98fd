package org.nonos.mesh.tests.acceptance;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.zone.SiteApi;

/** Somebody at a node's machine, with curl and a browser. */
record SiteVisitor(TestNode node) {

    Typed typed(Object... words) {
        return node.mesh(words);
    }

    String socks() {
        return node.client().send(ExposeApi.list()).socks();
    }

    /** The URL that people type for a name. */
    String local(String name) {
        return "http://" + socks().replace("127.0.0.1", name + ".localhost") + "/";
    }

    /** The URL of a site's own origin. */
    String open(String target) {
        return node.client().send(SiteApi.open(target, false)).url();
    }

    /** Sends names under .mesh to the SOCKS port. */
    String curl(Object... words) throws IOException {
        return Typed.other(Stream.concat(
                                Stream.of(
                                        "curl",
                                        "--no-progress-meter",
                                        "-m",
                                        240,
                                        "--noproxy",
                                        "localhost,127.0.0.1",
                                        "-x",
                                        "socks5h://" + socks()),
                                Stream.of(words))
                        .toArray())
                .done();
    }

    static Browser browser(String... flags) throws IOException {
        assumeTrue(Browser.program().isPresent(), "skipped without Chromium");
        return Browser.start(
                Browser.program().orElseThrow(),
                Files.createTempDirectory(Path.of("target").toAbsolutePath(), "browser"),
                flags);
    }

    /** The value of an expression that may await, or the error that it throws. */
    static String awaited(Browser browser, String expression) {
        return browser.resolve("(async () => " + expression + ")().catch(e => e).then(String)");
    }
}
