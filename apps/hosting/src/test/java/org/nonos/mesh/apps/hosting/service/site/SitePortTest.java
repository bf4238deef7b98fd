package org.nonos.mesh.apps.hosting.service.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;

/** Requests an ordinary port over real sockets. Each file holds its own name and the site's version. */
@Timeout(120)
class SitePortTest {

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger handled = new AtomicInteger();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final SiteServer server = new SiteServer(registry.counter("requests"), nanos::get);
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final TextSite site = new TextSite(path ->
            Optional.of(path).filter(Set.of("a.js", "200.html")::contains).map(this::text));
    private volatile Runnable beforeAnswer = () -> {};
    private final SitePort port = listen(0);
    private final int number = port.boundPort();

    private SitePort listen(int wanted) {
        return server.open(
                new InetSocketAddress("127.0.0.1", wanted),
                Optional.empty(),
                new SiteMeters(registry, "shop"),
                site::id,
                exchange -> {
                    handled.incrementAndGet();
                    beforeAnswer.run();
                    new StaticFiles(site, server.caching(site.id(), exchange)).serve();
                },
                CallFailure::detail);
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        port.close();
    }

    private String text(String path) {
        return (path + site.version()).repeat(300);
    }

    private CompletableFuture<HttpResponse<String>> ask(String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + number + path));
        return client.sendAsync(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString(ISO_8859_1));
    }

    private HttpResponse<String> get(String path, String... headers) {
        return ask(path, headers).join();
    }

    private static HttpHeaders undated(HttpResponse<String> answer) {
        return HttpHeaders.of(answer.headers().map(), (name, _) -> !name.equalsIgnoreCase("Date"));
    }

    @Test
    void aRepeatedAnswerEqualsTheFirstUntilTheVersionChanges() {
        HttpResponse<String> first = get("/a.js");
        HttpResponse<String> second = get("/a.js?v=2");
        String tag = first.headers().firstValue("ETag").orElseThrow();

        assertThat(second.body()).isEqualTo(text("a.js"));
        assertThat(undated(second)).isEqualTo(undated(first));
        assertThat(second.headers().firstValue(SitePolicy.CONTENT_POLICY)).isEmpty();
        assertThat(get("/a.js", "If-None-Match", tag).statusCode()).isEqualTo(304);
        assertThat(get("/a.js").body()).isEqualTo(first.body());
        assertThat(handled).hasValue(1);

        site.release("2");
        assertThat(get("/a.js", "If-None-Match", tag).body()).startsWith("a.js2");
    }

    @Test
    void noVisitorGetsTheAnswerToOtherHeaders() throws IOException {
        for (int round = 0; round < 2; round++) {
            assertThat(new GZIPInputStream(new ByteArrayInputStream(
                            get("/a.js", "Accept-Encoding", "gzip").body().getBytes(ISO_8859_1))))
                    .hasContent(text("a.js"));
            assertThat(get("/a.js").body()).isEqualTo(text("a.js"));
            assertThat(get("/a.js", "Accept-Encoding", "gzip;q=0").body()).isEqualTo(text("a.js"));
            assertThat(get("/a.js", "Range", "bytes=0-0").body()).isEqualTo("a");
            assertThat(get("/a.js", "If-Match", "\"other\"").statusCode()).isEqualTo(412);
            assertThat(get("/gone.js", "Accept", "text/html").body()).startsWith("200.html");
            assertThat(get("/gone.js").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void pipelinedAnswersKeepTheirOrder() throws IOException {
        get("/a.js");
        try (Socket socket = new Socket("127.0.0.1", number)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(Stream.of("GET /gone.js", "GET /a.js", "DELETE /", "GET /a.js")
                            .collect(Collectors.joining(
                                    " HTTP/1.1\r\nHost: a\r\n\r\n", "", " HTTP/1.1\r\nHost: a\r\n\r\n"))
                            .getBytes(UTF_8));

            assertThat(new Scanner(socket.getInputStream(), UTF_8)
                            .findAll("HTTP/1.1 (\\d+) ")
                            .limit(4)
                            .map(it -> it.group(1))
                            .toList())
                    .containsExactly("404", "200", "405", "200");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.0", "HTTP/1.1\r\nConnection: close"})
    void aCachedAnswerEndsAConnectionThatAsksForIt(String ending) throws IOException {
        get("/a.js");
        try (Socket socket = new Socket("127.0.0.1", number)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(("GET /a.js " + ending + "\r\nHost: a\r\n\r\n").getBytes(UTF_8));

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .contains("connection: close")
                    .endsWith(text("a.js"));
        }
        assertThat(get("/a.js").headers().firstValue("Connection")).isEmpty();
        assertThat(handled).hasValue(1);
    }

    @Test
    void aDeniedVersionLeavesTheCacheWithinThreeSeconds() {
        get("/a.js");
        beforeAnswer = () -> {
            throw CallFailure.conflict(ErrorCodes.DENIED, "denied");
        };
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(3));

        assertThat(List.of(get("/a.js").body(), get("/a.js").body())).containsOnly("denied\n");
    }

    @Test
    void aTakenPortIsExplainedAndAClosedOneServesNobody() {
        get("/a.js");
        assertThatThrownBy(() -> listen(number)).hasMessageContaining("the port is in use");

        port.close();
        assertThatThrownBy(() -> get("/a.js")).hasCauseInstanceOf(IOException.class);
    }

    @Test
    @Tag("slow")
    void aRequestUnderWayOutlastsTheListener() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> refusing = new CompletableFuture<>();
        beforeAnswer = () -> {
            begun.complete(null);
            refusing.join();
        };
        CompletableFuture<HttpResponse<String>> answer = ask("/a.js");
        begun.join();

        CompletableFuture<Void> drained =
                CompletableFuture.runAsync(() -> port.drain(Duration.ofMinutes(1)), Thread::startVirtualThread);
        while (!refusing.isDone()) {
            try (Socket _ = new Socket("127.0.0.1", number)) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            } catch (IOException _) {
                refusing.complete(null);
            }
        }

        assertThat(answer.join().body()).isEqualTo(text("a.js"));
        drained.join();
    }
}
