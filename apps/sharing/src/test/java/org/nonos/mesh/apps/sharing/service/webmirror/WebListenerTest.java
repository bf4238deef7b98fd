package org.nonos.mesh.apps.sharing.service.webmirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.mirror.WebContent;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerResponse;

class WebListenerTest {
    private static final String ZONE = "/v1/zones/" + "a".repeat(64);
    private static final String PACK = ZONE + "/packs/" + "b".repeat(64);

    private final AtomicLong chargedBytes = new AtomicLong();

    /** A pack of 20 chunks, each a letter. */
    private final WebContent letters = new WebContent() {
        @Override
        public Answer head(Bytes32 zone) {
            return Refusal.WITHDRAWN;
        }

        @Override
        public Answer chunk(Bytes32 zone, ChunkId id) {
            return id.index() < 20 ? new Served(new byte[] {(byte) ('a' + id.index())}) : Refusal.NOT_HELD;
        }

        @Override
        public void charge(Bytes32 zone, int sentBytes) {
            chargedBytes.addAndGet(sentBytes);
        }
    };

    private final AtomicLong nowMillis = new AtomicLong();
    private final WebMetrics metrics = new WebMetrics(new SimpleMeterRegistry(), () -> 0);
    private final WebListener listener = new WebListener(
            properties(0), AllowedHosts.LOCAL, files("page", "about"), letters, metrics, nowMillis::get, _ -> {});

    private static WebMirrorProperties properties(long bytesPerSecond) {
        return new WebMirrorProperties("https://files.example", "me", "127.0.0.1", 0, 16, 2, bytesPerSecond, 1);
    }

    private static ReaderFiles files(String page, String about) {
        Function<String, ReaderFiles.Asset> asset = text ->
                new ReaderFiles.Asset("text/plain", text.getBytes(UTF_8), Map.of("gzip", "small".getBytes(UTF_8)));
        return new ReaderFiles(
                "default-src 'none'",
                Map.of(
                        ReaderFiles.PAGE,
                        asset.apply(page),
                        ReaderFiles.WORKER,
                        asset.apply("worker"),
                        ReaderFiles.ABOUT,
                        asset.apply(about)));
    }

    @AfterEach
    void stop() {
        listener.close();
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), listener.port());
    }

    private String ask(String request, String header) throws IOException {
        return ask(request, "files.example", header);
    }

    private String ask(String request, String host, String header) throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n" + header + "\r\n\r\n")
                            .getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8).toLowerCase(Locale.ROOT);
        }
    }

    private String ask(String request) throws IOException {
        return ask(request, "Accept: */*");
    }

    @Test
    void aLinkWhoseNumberSignWasEscapedGetsThePage() throws IOException {
        assertThat(ask("GET /%23mesh:secret/a.jpg?min=1.2")).endsWith("\npage").doesNotContain("secret");
        assertThat(ask("GET /%23other")).contains(" 404 ");
    }

    @Test
    void thePageIsNeitherIndexedNorCached() throws IOException {
        assertThat(ask("GET /?tracking=1"))
                .contains("noindex", "no-store", "nosniff", "default-src 'none'")
                .endsWith("\npage");
        assertThat(ask("GET /", "Accept-Encoding: br, gzip"))
                .contains("content-encoding: gzip")
                .endsWith("\nsmall");
        assertThat(ask("HEAD /")).contains(" 200 ").endsWith("\r\n\r\n");
    }

    @Test
    void aRefusalIsNamedOrLeavesTheBodyShort() throws IOException {
        assertThat(ask("GET " + PACK + "/1/16")).endsWith("\nbcdefghijklmnopq");
        assertThat(ask("GET " + PACK + "/18/3")).contains("content-length: 3").endsWith("\nst");
        assertThat(ask("GET " + PACK + "/20/1")).contains(" 404 ", "mesh-refusal: not-held");
        assertThat(ask("GET " + ZONE + "/head")).contains(" 410 ", "mesh-refusal: withdrawn");
    }

    @Test
    void anAnswerWhoseVisitorHasGoneEndsWithoutAnError() throws IOException {
        CompletableFuture<HttpServerResponse> begun = new CompletableFuture<>();
        DisposableServer server = HttpServer.create()
                .host("127.0.0.1")
                .handle((_, response) -> {
                    begun.complete(response);
                    return response.sendHeaders().neverComplete();
                })
                .bindNow();
        try {
            try (Socket socket = new Socket("127.0.0.1", server.port())) {
                socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(UTF_8));
                assertThat(socket.getInputStream().read()).isEqualTo('H');
            }
            // Reactor Netty now replaces the channel with a stand-in that has no event loop.
            await().untilAsserted(() -> begun.join().withConnection(it -> assertThatThrownBy(it.channel()::eventLoop)));

            assertThatCode(WebListener.finish(begun.join(), Outcome.BROKEN)::block)
                    .doesNotThrowAnyException();
        } finally {
            server.disposeNow();
        }
    }

    @Test
    void onlyTheBytesOfAZoneThatAreSentAreCharged() throws IOException {
        assertThat(ask("HEAD " + PACK + "/0/16")).contains(" 200 ", "content-length: 16");
        ask("GET /");
        ask("GET " + ZONE + "/head");
        assertThat(chargedBytes).hasValue(0);
        assertThat(ask("GET " + PACK + "/18/3")).endsWith("\nst");
        assertThat(chargedBytes).hasValue(2);
    }

    @Test
    void nothingElseIsServed() throws IOException {
        for (String path : List.of(
                "/api/v1/status",
                "/actuator/prometheus",
                "/../policy.txt",
                PACK + "/0/17",
                PACK + "/0/0",
                PACK + "/-1/1",
                PACK + "/9999999999/1")) {
            assertThat(ask("GET " + path)).as(path).contains(" 404 ");
        }
        assertThat(ask("DELETE " + ZONE + "/head")).contains(" 400 ");
    }

    @Test
    void aVisitorIsLimitedByTheNetworkThatTheProxyNames() throws IOException {
        for (int i = 0; i <= 10; i++) {
            assertThat(ask("GET /", "X-Forwarded-For: 192.0.2." + i + ", 2001:db8::" + i))
                    .contains(i < 10 ? " 200 " : " 429 ");
        }
        assertThat(ask("GET /", "X-Forwarded-For: 2001:db8:1::1")).contains(" 200 ");
        nowMillis.addAndGet(500);
        assertThat(ask("GET /", "X-Forwarded-For: 2001:db8::1")).contains(" 200 ");
    }

    @Test
    void aVisitorGetsAnEighthOfTheConnectionsAndAllShareTheBytes() {
        VisitorLimits limits = new VisitorLimits(properties(100_000), nowMillis::get);

        assertThat(Stream.of("a", "a", "a", "b").map(limits::enter)).containsExactly(true, true, false, true);
        limits.leave("a");
        assertThat(limits.enter("a")).isTrue();
        assertThat(Stream.of(100_000, 50_000).map(limits::delayMillis)).containsExactly(0L, 500L);
    }

    @Test
    void aConnectionAboveTheLimitIsClosed() throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < 17) {
                sockets.add(connect());
            }
            assertThat(sockets.getLast().getInputStream().read()).isNegative();
            await().until(() -> metrics.connections.get() == 16);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        await().until(() -> metrics.connections.get() == 0);
        assertThat(ask("GET /")).contains(" 200 ");
    }

    @Test
    @Tag("slow")
    void theDoctorTellsWhatIsAtThePublicAddress() {
        String url = "http://127.0.0.1:" + listener.port() + "/";

        assertThat(new AddressCheck(url, 1, files("page", "about")).run().remedy())
                .isEmpty();
        assertThat(new AddressCheck(url, 1, files("page", "other")).run().sentence())
                .contains("another server");
        assertThat(new AddressCheck(url, 1, files("other", "about")).run().sentence())
                .contains("altered page");
        assertThat(new AddressCheck(url + "x/", 1, files("page", "about")).run().sentence())
                .contains("status 404");
    }

    @Test
    void anAddressNeedsHttpsAndAContact() {
        assertThatThrownBy(() -> new WebMirrorProperties("http://a.example", "me", "::1", 0, 8, 1, 0, 1))
                .hasMessageContaining("web.url");
        assertThatThrownBy(() -> new WebMirrorProperties("https://a.example", " ", "::1", 0, 8, 1, 0, 1))
                .hasMessageContaining("web.contact");
    }

    @Test
    void onLoopbackOnlyThePublicNameAndLocalOnesAreAnswered() throws IOException {
        assertThat(ask("GET /", "127.0.0.1:8650", "Accept: */*")).endsWith("\npage");
        assertThat(ask("GET /", "evil.example:8650", "Accept: */*"))
                .contains(" 421 ", "unknown-host")
                .doesNotEndWith("page");
    }
}
