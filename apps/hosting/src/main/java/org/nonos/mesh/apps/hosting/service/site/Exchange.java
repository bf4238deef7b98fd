package org.nonos.mesh.apps.hosting.service.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.http.ETag;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * A request and its response, for a virtual thread that may block.
 *
 * @param writeTimeout applies to each piece of the body
 * @param portFiles is present on an ordinary port
 * @param cache is given the tag and the headers of a file whose body {@link PortFiles} holds
 */
public record Exchange(
        HttpServerRequest request,
        HttpServerResponse response,
        Duration writeTimeout,
        Optional<PortFiles> portFiles,
        BiConsumer<ETag, HttpHeaders> cache) {

    /** All of a body that is in memory at a time. */
    private static final int PIECE_BYTES = 64 * 1024;

    /** For one piece. It outlasts the time that a stream in the mesh waits for a new circuit. */
    public static final Duration WRITE_TIMEOUT = Duration.ofMinutes(10);

    private static final int HTTP_PORT = 80;
    private static final Pattern UP_TO_PATH = Pattern.compile("^(?:(?i)https?://[^/?]*)?/?");
    private static final Pattern HOST = Pattern.compile("([a-z0-9_.-]{1,253}?|\\[::1])\\.?(?::(\\d{1,5}))?");

    Exchange(
            HttpServerRequest request,
            HttpServerResponse response,
            Duration writeTimeout,
            Optional<PortFiles> portFiles) {
        this(request, response, writeTimeout, portFiles, (_, _) -> {});
    }

    /** Returns whether the visitor has come to an ordinary port, and so is not anonymous. */
    public boolean isOnPort() {
        return portFiles.isPresent();
    }

    /** Returns this exchange for an answer that depends on more than the site's version and the path. */
    Exchange uncached() {
        return new Exchange(request, response, writeTimeout, portFiles);
    }

    /** All lines of a request header, joined; empty if there is none. */
    public String header(String name) {
        return String.join(", ", request.requestHeaders().getAll(name));
    }

    /** In lower case and without a port; empty if malformed. */
    public String host() {
        return hostPart(1).orElse("");
    }

    /** As the client named it. */
    public int port() {
        return hostPart(2).map(Integer::parseInt).orElse(HTTP_PORT);
    }

    private Optional<String> hostPart(int group) {
        return Optional.of(HOST.matcher(header(HttpHeaders.HOST).toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(it -> it.group(group));
    }

    /** The origin of a host on this request's port. */
    public String originOf(String host) {
        return "http://" + host + (port() == HTTP_PORT ? "" : ":" + port());
    }

    /** Path and query as they were sent; begins with a slash. */
    public String target() {
        return UP_TO_PATH.matcher(request.uri()).replaceFirst("/");
    }

    public boolean isHead() {
        return request.method().name().equals("HEAD");
    }

    public boolean isGetOrHead() {
        return isHead() || request.method().name().equals("GET");
    }

    /** No redirect is cached: names and files change. */
    public void redirect(HttpStatus status, String location) {
        response.header(HttpHeaders.LOCATION, location).header(HttpHeaders.CACHE_CONTROL, "no-store");
        sendEmpty(status);
    }

    public void sendEmpty(HttpStatus status) {
        if (status != HttpStatus.NOT_MODIFIED) {
            // Reactor Netty would leave the length out for HEAD.
            response.header(HttpHeaders.CONTENT_LENGTH, "0");
        }
        response.status(status.value()).send().block(writeTimeout);
    }

    /** Sends a text that this node wrote. */
    public void sendText(HttpStatus status, String mediaType, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        HttpHeaders headers = new HttpHeaders();
        headers.set(HttpHeaders.CONTENT_TYPE, mediaType + "; charset=utf-8");
        headers.setCacheControl("no-store");
        headers.setContentLength(bytes.length);
        send(status, headers, new ByteArrayInputStream(bytes));
    }

    /** Sends as many bytes as the headers say. Nothing is set until the first piece is read, so that its failure can be a page. */
    void send(HttpStatus status, HttpHeaders headers, InputStream body) throws IOException {
        long length = isHead() ? 0 : headers.getContentLength();
        byte[] first = readPiece(body, length);
        response.status(status.value());
        headers.forEach(response.responseHeaders()::set);
        if (first.length == length) {

            response.sendByteArray(Mono.just(first)).then().block(writeTimeout);
            return;
        }
        write(first);
        for (long left = length - first.length; left > 0; left -= PIECE_BYTES) {
            write(readPiece(body, left));
        }
    }

    private static byte[] readPiece(InputStream body, long leftBytes) throws IOException {
        byte[] piece = new byte[(int) Math.min(PIECE_BYTES, leftBytes)];
        if (body.readNBytes(piece, 0, piece.length) < piece.length) {
            throw new EOFException("a file is shorter than its index says");
        }
        return piece;
    }

    private void write(byte[] piece) {
        // Reactor Netty would take a publisher of one value for the whole body.
        response.sendByteArray(Flux.just(piece).hide()).then().block(writeTimeout);
    }

    /** Host and path may be secrets. */
    @Override
    public String toString() {
        return "Exchange[]";
    }
}
