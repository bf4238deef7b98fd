package org.nonos.mesh.apps.hosting.service.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.http.AllowedHosts;

/** Checks an ordinary port against the rules of RFC 9110 and RFC 9112 for an origin server, with requests that are written byte by byte. */
@Timeout(120)
class OriginServerTest {

    private static final String SCRIPT = "assets/app-B7x_k2Qa.js";
    private static final String GZIP = "Accept-Encoding: gzip";

    private final Map<String, String> files = new ConcurrentHashMap<>(Map.of(
            "index.html",
            "home",
            "docs/index.html",
            "docs",
            "a:b/index.html",
            "colon",
            "digits",
            "0123456789",
            SCRIPT,
            "let a = 1;".repeat(200_000)));
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final SiteServer server = new SiteServer(registry.counter("requests"), () -> 0);
    private final TextSite site = new TextSite(path -> Optional.ofNullable(files.get(path)));
    private final SitePort port = server.open(
            new InetSocketAddress("127.0.0.1", 0),
            Optional.of(new AllowedHosts(List.of("a"))),
            new SiteMeters(registry, "shop"),
            site::id,
            exchange -> new StaticFiles(site, server.caching(site.id(), exchange)).serve(),
            CallFailure::detail);

    @AfterEach
    void stop() {
        port.close();
    }

    /** Sends the text, in which a tilde ends a line, and returns all that arrives until the port closes the connection. */
    private String send(String text) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port.boundPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(text.replace("~", "\r\n").getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    private String ask(String methodAndTarget, String... headers) throws IOException {
        return send(methodAndTarget + " HTTP/1.1~Host: a~Connection: close~"
                + Stream.of(headers).map(it -> it + "~").collect(Collectors.joining()) + "~");
    }

    private static String header(String answer, String name) {
        Matcher line =
                Pattern.compile("(?im)^" + name + ": (.*)$").matcher(answer.substring(0, answer.indexOf("\r\n\r\n")));
        return line.find() ? line.group(1) : "";
    }

    private static String body(String answer) {
        return answer.substring(answer.indexOf("\r\n\r\n") + 4);
    }

    private static String statuses(String answers) {
        return Pattern.compile("HTTP/1\\.[01] (\\d{3}) ")
                .matcher(answers)
                .results()
                .map(it -> it.group(1))
                .collect(Collectors.joining(" "));
    }

    /** Each row ends its connection, so that the test also shows which faults must do so. The second round meets the cache. */
    @ParameterizedTest(name = "RFC {0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            9112 §2.2 | ~GET / HTTP/1.0~~ | 200
            9112 §2.2 | GET / HTTP/1.1~ Host: a~~ | 400
            9112 §2.3 | GET / HTTP/1.2~Host: a~Connection: close~~ | 200
            9112 §2.3 | GET / HTTP/3.0~Host: a~~ | 505
            9112 §2.3 | GET / FTP/1.1~Host: a~~ | 400
            9112 §3 | GET /a b HTTP/1.1~Host: a~~ | 400
            9112 §3.2 | GET / HTTP/1.1~~ | 400
            9112 §3.2 | GET / HTTP/1.1~Host: a~Host: b~~ | 400
            9112 §3.2 | GET / HTTP/1.1~Host: a b~~ | 400
            9112 §3.2 | GET / HTTP/1.1~Host: user@a~~ | 400
            9112 §3.2 | GET / HTTP/1.1~Host: a:b~~ | 400
            9112 §3.2 | GET / HTTP/1.1~Host: [::1]:80~Connection: close~~ | 200
            9112 §3.2 | GET digits HTTP/1.1~Host: a~~ | 400
            9112 §3.2.2 | GET http://b/digits HTTP/1.1~Host: a~Connection: close~~ | 200
            9112 §3.2.4 | GET * HTTP/1.1~Host: a~~ | 400
            9112 §3.2.4 | OPTIONS * HTTP/1.1~Host: a~Connection: close~~ | 405
            9112 §5.1 | GET / HTTP/1.1~Host : a~~ | 400
            9112 §5.2 | GET / HTTP/1.0~X: a~ b~~ | 200
            9112 §6.1 | GET / HTTP/1.1~Host: a~Transfer-Encoding: gzip, chunked~~0~~ | 501
            9112 §6.1 | GET / HTTP/1.0~Connection: keep-alive~Transfer-Encoding: chunked~~0~~ | 400
            9112 §6.1 | GET / HTTP/1.1~Host: a~Transfer-Encoding: chunked~Content-Length: 5~~0~~ | 400
            9112 §6.3 | GET / HTTP/1.1~Host: a~Transfer-Encoding: gzip~~ | 400
            9112 §6.3 | GET / HTTP/1.1~Host: a~Content-Length: 1~Content-Length: 2~~ab | 400
            9112 §6.3 | GET / HTTP/1.1~Host: a~Content-Length: -1~~ | 400
            9112 §6.3 | GET / HTTP/1.1~Host: a~Content-Length: 22~~GET /gone HTTP/1.0~~GET / HTTP/1.1~Host: a~~BAD~~ | 200 200 400
            9112 §7.1 | GET / HTTP/1.1~Host: a~Transfer-Encoding: chunked~~1;x=y~a~0~T: v~~GET / HTTP/1.1~Host: a~~BAD~~ | 200 200 400
            9112 §9.3.2 | GET /gone HTTP/1.1~Host: a~~GET / HTTP/1.1~Host: a~~GET / HTTP/1.1~~ | 404 200 400
            9112 §9.6 | GET / HTTP/1.1~Host: a~Connection: close~~GET / HTTP/1.1~Host: a~~ | 200
            9110 §7.8 | GET / HTTP/1.1~Host: a~Connection: close, upgrade~Upgrade: h2c~~ | 200
            9110 §9.1 | BREW / HTTP/1.0~~ | 501
            9110 §9.3.6 | CONNECT a:443 HTTP/1.1~Host: a:443~~ | 501
            9110 §10.1.1 | PUT / HTTP/1.1~Host: a~Connection: close~Expect: 100-continue~Content-Length: 5~~ | 405
            9110 §13.1.1 | GET / HTTP/1.0~If-Match: "other"~~ | 412
            9110 §13.1.1 | GET / HTTP/1.0~If-Match: *~~ | 200
            9110 §13.1.2 | GET / HTTP/1.0~If-None-Match: *~~ | 304
            9110 §13.1.3 | GET / HTTP/1.0~If-Modified-Since: Sun, 06 Nov 2044 08:49:37 GMT~~ | 200
            9110 §13.1.5 | GET /digits HTTP/1.0~Range: bytes=0-1~If-Range: "other"~~ | 200
            9110 §13.2.1 | GET /gone HTTP/1.0~If-Match: "other"~~ | 404
            9110 §14.2 | GET /digits HTTP/1.0~Range: bytes=-2~~ | 206
            9110 §14.2 | GET /digits HTTP/1.0~Range: lines=0-1~~ | 200
            9110 §14.2 | HEAD /digits HTTP/1.0~Range: bytes=0-1~~ | 200
            9110 §15.5.17 | GET /digits HTTP/1.0~Range: bytes=10-~~ | 416
            """)
    void aRequestGetsItsStatusAndADate(String section, String request, String expected) throws IOException {
        for (int round = 0; round < 2; round++) {
            String answers = send(request);
            assertThat(statuses(answers)).as(section).isEqualTo(expected);
            assertThat(header(answers, "Date")).matches("\\w{3}, \\d\\d \\w{3} \\d{4} [\\d:]{8} GMT");
        }
    }

    @Test
    void anOverlongHeadAndAHandshakeOfTlsAreRefusedAndCounted() throws IOException {
        assertThat(statuses(send("GET /" + "a".repeat(17_000)))).isEqualTo("414");
        assertThat(statuses(send("GET / HTTP/1.1~X: " + "a".repeat(17_000)))).isEqualTo("431");
        assertThat(statuses(send("\u0016\u0003\u0001\u0002\u0000\u0001~"))).isEqualTo("400");
        ask("GET /digits");
        ask("GET /digits");

        assertThat(registry.get("mesh.gateway.site.requests")
                        .tag("status", "4xx")
                        .timer()
                        .count())
                .isEqualTo(3);
        assertThat(registry.get("mesh.gateway.site.requests")
                        .tag("status", "2xx")
                        .timer()
                        .count())
                .isEqualTo(2);
        assertThat(registry.get("mesh.gateway.site.sent").counter().count()).isEqualTo(20);
    }

    @ParameterizedTest
    @CsvSource({
        "/assets/app-B7x_k2Qa.js, gzip",
        "/assets/app-B7x_k2Qa.js, identity",
        "/, gzip",
        "/gone, gzip",
        "/docs, gzip"
    })
    void headHasTheFieldsOfGetAndNoBody(String path, String coding) throws IOException {
        String head = ask("HEAD " + path, "Accept-Encoding: " + coding);
        String get = ask("GET " + path, "Accept-Encoding: " + coding);

        assertThat(body(head)).isEmpty();
        assertThat(header(get, "Content-Length"))
                .isEqualTo(String.valueOf(body(get).length()));
        for (String name :
                List.of("Content-Length", "Content-Encoding", "Content-Type", "ETag", "Vary", "Cache-Control")) {
            assertThat(header(head, name)).as(name).isEqualTo(header(get, name));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GZIP|gzip",
                "x-gzip|gzip",
                "br, *|gzip",
                "br, gzip ; q=0.5|gzip",
                "*, gzip;q=0.0|''",
                "*;q=0|''",
                "gzip;q=0.1, identity|''",
                "gzip, identity;q=0.5|gzip",
                "notgzip|''"
            })
    void theCodingFollowsTheVisitorsList(String accepted, String coding) throws IOException {
        assertThat(header(ask("GET /" + SCRIPT, "Accept-Encoding: " + accepted), "Content-Encoding"))
                .isEqualTo(coding);
    }

    @Test
    void aReleaseCostsAReturningVisitorOnlyWhatChanged() throws IOException {
        String script = ask("GET /" + SCRIPT, GZIP);
        String page = ask("GET /");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(body(script).getBytes(ISO_8859_1))))
                .hasContent(files.get(SCRIPT));
        assertThat(header(script, "Cache-Control")).isEqualTo("max-age=31536000, immutable");
        assertThat(header(page, "Cache-Control")).isEqualTo("no-cache");

        files.put("index.html", "news");
        site.release("2");
        site.readBytes.set(0);

        for (int round = 0; round < 2; round++) {
            String unchanged = ask("GET /" + SCRIPT, GZIP, "If-None-Match: " + header(script, "ETag"));
            assertThat(statuses(unchanged) + body(unchanged) + header(unchanged, "Content-Length"))
                    .isEqualTo("304");
            for (String name : List.of("ETag", "Vary", "Cache-Control")) {
                assertThat(header(unchanged, name)).isEqualTo(header(script, name));
            }
            assertThat(body(ask("GET /" + SCRIPT, GZIP))).isEqualTo(body(script));
        }
        assertThat(site.readBytes)
                .as("the file is hashed again, but not compressed again")
                .hasValue(files.get(SCRIPT).length());
        assertThat(body(ask("GET /", "If-None-Match: " + header(page, "ETag")))).isEqualTo("news");
    }

    @Test
    void noRefusalOfAHashedAssetMayBeCached() throws IOException {
        assertThat(header(ask("GET /assets/app-Xk29_fQa.js"), "Cache-Control")).isEqualTo("no-store");
        assertThat(header(ask("GET /" + SCRIPT, "Range: bytes=9000000-"), "Cache-Control"))
                .isEqualTo("no-cache");
        assertThat(header(ask("POST /" + SCRIPT), "Allow")).isEqualTo("GET, HEAD");
    }

    @ParameterizedTest
    @CsvSource({"docs?a=1, /shop/docs/?a=1", "a:b, /shop/a:b/"})
    void aRedirectStaysBelowTheProxysPath(String target, String expected) throws IOException {
        assertThat(URI.create("/shop/" + target).resolve(header(ask("GET /" + target), "Location")))
                .hasToString(expected);
    }

    @Test
    void aBodyThatIsBeingSentIsNotEvictedAndCountsTowardsTheLimit() {
        BodyCache cache = new BodyCache(3_000);
        ByteBuf sending = cache.put("first", new byte[2_000]).orElseThrow();
        assertThat(cache.put("second", new byte[2_000])).isEmpty();

        sending.release();

        assertThat(cache.put("second", new byte[2_000])).isPresent();
        assertThat(cache.get("first")).isEmpty();
    }

    /** §9.6 lets a server close early if it says so, because the client then repeats the rest. */
    @Test
    void aPipelineThatEndsTheConnectionIsAnsweredWhollyOrEndsWithClose() throws IOException {
        String answers = send("GET /gone HTTP/1.1~Host: a~~GET / HTTP/1.1~Host: a~Connection: close~~");
        assertThat(statuses(answers) + header(answers, "Connection")).isIn("404 200", "404close");
    }

    @Test
    void aForeignHostNameGetsNothingEvenFromTheCache() throws IOException {
        assertThat(ask("GET /digits")).endsWith("0123456789");

        assertThat(send("GET /digits HTTP/1.1~Host: a~~GET /digits HTTP/1.1~Host: evil.example:8080~~"))
                .containsOnlyOnce("0123456789")
                .contains("HTTP/1.1 421")
                .endsWith(AllowedHosts.REFUSAL);
    }
}
