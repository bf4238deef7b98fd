package org.nonos.mesh.apps.hosting.service.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gateway.service.call.CallFailure;
import reactor.netty.DisposableServer;

/** The server over real sockets, with a site in memory. */
class StaticFilesTest implements Site {

    private static final String MODIFIED = "Tue, 01 Dec 2026 10:00:00 GMT";
    private static final String EARLIER = "Tue, 01 Dec 2026 09:59:59 GMT";

    /** One character for each byte. */
    private final NavigableMap<String, String> files = new ConcurrentSkipListMap<>(Map.of(
            "index.html",
            "home",
            "about.html",
            "about",
            "about/me.png",
            "me",
            "dir/index.html",
            "dir",
            "a b+ü.txt",
            "odd",
            "digits",
            "0123456789",
            "empty",
            ""));

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final DisposableServer server = new SiteServer(new SimpleMeterRegistry().counter("requests"))
            .listen(exchange -> new StaticFiles(this, exchange).serve(), CallFailure::detail);
    private volatile String version = "1";
    private volatile int intactBytes = Integer.MAX_VALUE;
    private volatile Runnable onOpen = () -> {};

    @AfterEach
    void stop() {
        client.shutdownNow();
        server.disposeNow();
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public Optional<Instant> modified() {
        return Optional.of(Instant.parse("2026-12-01T10:00:00.5Z"));
    }

    @Override
    public Optional<Entry> find(String path) {
        return Optional.ofNullable(files.get(path))
                .map(it -> new Entry(path, false, it.length()))
                .or(() -> files.subMap(path + "/", path + "0").keySet().stream()
                        .findAny()
                        .map(_ -> new Entry(path, true, 0)));
    }

    @Override
    public InputStream open(Entry file, long offset, long length) {
        onOpen.run();
        return new ByteArrayInputStream(
                files.get(file.path()).getBytes(ISO_8859_1), (int) offset, (int) Math.min(length, intactBytes));
    }

    @Override
    public Optional<List<Entry>> list(String folder, String after, int maxEntries) {
        return Optional.of(files.subMap(folder + "/" + after, false, folder + "0", false).keySet().stream()
                .limit(maxEntries)
                .flatMap(it -> find(it).stream())
                .toList());
    }

    private CompletableFuture<HttpResponse<String>> ask(String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
        Stream.of(headers).map(it -> it.split(": ", 2)).forEach(it -> request.header(it[0], it[1]));
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString(ISO_8859_1))
                .orTimeout(2, TimeUnit.MINUTES);
    }

    private HttpResponse<String> get(String path, String... headers) {
        return ask(path, headers).join();
    }

    private static String header(HttpResponse<String> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }

    private static String summary(HttpResponse<String> answer) {
        return String.join(
                        " ",
                        "" + answer.statusCode(),
                        header(answer, "Location") + header(answer, "Content-Range"),
                        answer.body())
                .replace("  ", " ")
                .strip();
    }

    @ParameterizedTest
    @CsvSource({
        "/,200 home",
        "/about,200 about",
        "/dir/,200 dir",
        "/dir?a=1&b=%20,301 ./dir/?a=1&b=%20",
        "//dir,301 ./dir/",
        "//other.example/../dir,301 ./dir/",
        "/dir/%2e%2e/about,200 about",
        "/a%20b+%C3%BC.txt,200 odd",
        "/../digits,400",
        "/%00,400",
        "/digits/,404",
        "/About,404",
        "/empty,200"
    })
    void aPathFindsItsFile(String path, String answer) {
        assertThat(summary(get(path))).startsWith(answer);
    }

    @Test
    void accentsAreFoundInEitherNormalFormAndTheExactOneFirst() {
        files.put("cafe\u0301/menu", "decomposed");
        assertThat(get("/caf%C3%A9/menu").body()).isEqualTo("decomposed");
        assertThat(get("/caf%C3%A9/").body()).contains("href=\"menu\"");
        assertThat(get("/a%20b+u%CC%88.txt").body()).isEqualTo("odd");
        files.put("caf\u00e9/menu", "composed");
        assertThat(get("/caf%C3%A9/menu").body()).isEqualTo("composed");
    }

    @Test
    void aSiteMayHaveItsOwn404PageAndAFallback() {
        files.put("404.html", "lost");
        assertThat(summary(get("/app/route", "Range: bytes=0-0", "If-None-Match: *")))
                .isEqualTo("404 lost");
        files.put("200.html", "app");
        assertThat(summary(get("/app/route"))).isEqualTo("200 app");
        assertThat(summary(get("/users/a.b", "Accept: text/html"))).isEqualTo("200 app");
        assertThat(summary(get("/missing.js"))).isEqualTo("404 lost");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bytes=0-1|206 bytes 0-1/10 01",
                "bytes=-3|206 bytes 7-9/10 789",
                "Bytes=8-|206 bytes 8-9/10 89",
                "bytes=9-99999999999999999999|206 bytes 9-9/10 9",
                "bytes=-99|206 bytes 0-9/10 0123456789",
                "bytes=20-30, 1-1|206 bytes 1-1/10 1",
                "bytes=10-|416 bytes */10",
                "bytes=-0|416 bytes */10",
                "bytes=5-1|200 0123456789",
                "lines=0-1|200 0123456789",
                "bytes=0-,0-|200 0123456789"
            })
    void rangesFollowRfc9110(String range, String answer) {
        assertThat(summary(get("/digits", "Range: " + range))).isEqualTo(answer);
    }

    @Test
    void severalRangesComeAsParts() {
        HttpResponse<String> answer = get("/digits", "Range: bytes=0-1,-1");
        String delimiter = "\r\n--" + header(answer, "Content-Type").replace("multipart/byteranges; boundary=", "");
        String head = "\r\nContent-Type: application/octet-stream\r\nContent-Range: bytes ";
        assertThat(answer.body())
                .isEqualTo(String.join(delimiter, "", head + "0-1/10\r\n\r\n01", head + "9-9/10\r\n\r\n9", "--\r\n"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "If-None-Match: *|304",
                "If-None-Match: \"x\", W/TAG|304",
                "If-None-Match: \"x\"|206",
                "If-Match: TAG|206",
                "If-Match: *|206",
                "If-Match: W/TAG|412",
                "If-Match: \"x\";If-None-Match: TAG|412",
                "If-Modified-Since: " + MODIFIED + "|304",
                "If-Modified-Since: Tuesday, 01-Dec-26 10:00:00 GMT|304",
                "If-Modified-Since: " + EARLIER + "|206",
                "If-Modified-Since: yesterday|206",
                "If-None-Match: \"x\";If-Modified-Since: " + MODIFIED + "|206",
                "If-Unmodified-Since: " + EARLIER + "|412",
                "If-Match: TAG;If-Unmodified-Since: " + EARLIER + "|206",
                "If-Range: TAG|206",
                "If-Range: W/TAG|200",
                "If-Range: " + MODIFIED + "|206",
                "If-Range: " + EARLIER + "|200"
            })
    @Tag("slow")
    void preconditionsFollowRfc9110(String headers, int status) {
        String tag = header(get("/digits"), "ETag");
        assertThat(get("/digits", (headers.replace("TAG", tag) + ";Range: bytes=0-0").split(";", -1))
                        .statusCode())
                .isEqualTo(status);
    }

    @Test
    void aNewVersionHasNewTags() {
        String tag = header(get("/"), "ETag");
        version = "2";
        assertThat(get("/", "If-None-Match: " + tag).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 100_000})
    void textIsCompressedButNeitherRangesNorPictures(int lines) throws IOException {
        String text = "let a;\n".repeat(lines);
        files.putAll(Map.of("a.js", text, "a.png", text));
        HttpResponse<String> packed = get("/a.js", "Accept-Encoding: gzip, deflate, br, zstd");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(packed.body().getBytes(ISO_8859_1))))
                .hasContent(text);
        assertThat(header(packed, "Vary")).isEqualTo("Accept-Encoding");
        assertThat(header(packed, "ETag")).startsWith("W/");
        assertThat(get("/a.js", "Accept-Encoding: gzip", "Range: bytes=0-2").body())
                .isEqualTo("let");
        assertThat(get("/a.js", "Accept-Encoding: gzip;q=0").body()).hasSameSizeAs(text);
        assertThat(get("/a.png", "Accept-Encoding: gzip").body()).hasSameSizeAs(text);
    }

    @ParameterizedTest
    @CsvSource({
        "webmanifest,x,application/manifest+json",
        "vtt,x,text/vtt; charset=utf-8",
        "map,x,application/json",
        "md,x,text/markdown; charset=utf-8",
        "cjs,x,text/javascript",
        "mjs,x,text/javascript",
        "glb,x,model/gltf-binary",
        "yaml,x,application/yaml",
        "JXL,x,image/jxl",
        "wasm,x,application/wasm",
        "avif,x,image/avif",
        "woff2,x,font/woff2",
        "webm,x,video/webm",
        "html,x,text/html; charset=utf-8",
        "html,<META charset=\"ISO-8859-1\">,text/html",
        "html,<meta http-equiv=content-type content=\"text/html; charset=koi8-r\">,text/html",
        "txt,café,text/plain"
    })
    void typesAreCurrentAndAPageKeepsItsCharset(String extension, String content, String type) {
        files.put("a." + extension, content);
        assertThat(header(get("/a." + extension), "Content-Type")).isEqualTo(type);
    }

    @Test
    void aListingHasPagesAndItsNamesStayText() {
        files.put("many/\"><script>", "x");
        IntStream.range(0, Listing.MAX_ROWS).forEach(i -> files.put("many/%04d".formatted(i), ""));
        assertThat(get("/many/").body())
                .contains("\"%22%3E%3Cscript%3E\">&quot;&gt;&lt;script&gt;", "?after=0498")
                .doesNotContain("<script", "0499");
        assertThat(get("/many/?after=0498").body()).contains("0499").doesNotContain("0498", "?after");
    }

    @Test
    void oneConnectionOutlastsA404AHeadAndUnescapedPaths() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout(60_000);
            String requests = Stream.of(
                            "GET /none", "HEAD /digits", "GET /100%", "DELETE /", "GET http://a/a%20b+ü.txt")
                    .map(it -> it + " HTTP/1.1\r\nHost: a\r\n")
                    .collect(Collectors.joining("\r\n"));
            socket.getOutputStream().write((requests + "\r\n").getBytes(UTF_8));
            assertThat(new Scanner(socket.getInputStream(), UTF_8).findWithinHorizon("(?s).*?odd", 0))
                    .containsSubsequence("1.1 404", "Length: 10\r\n\r\nHTTP/1.1 400", "1.1 405", "1.1 200")
                    .endsWith("odd");
        }
    }

    @Test
    void aFileThatFailsIsAPageAtItsStartAndABrokenConnectionLater() {
        files.put("a.js", "x".repeat(200_000));
        intactBytes = 10;
        assertThat(summary(get("/a.js", "Accept: text/html"))).startsWith("502").contains("<p>This file is damaged");
        intactBytes = 100_000;
        assertThatThrownBy(() -> get("/a.js")).hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(() -> get("/a.js", "Accept-Encoding: gzip")).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void twoHundredRequestsRunAtOnce() {
        onOpen = new Phaser(200)::arriveAndAwaitAdvance;
        assertThat(IntStream.range(0, 200).mapToObj(_ -> ask("/digits")).toList())
                .map(it -> summary(it.join()))
                .containsOnly("200 0123456789");
    }
}
