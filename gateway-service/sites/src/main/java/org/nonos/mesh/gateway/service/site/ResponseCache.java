package org.nonos.mesh.gateway.service.site;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.zip.GZIPOutputStream;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.HttpHeaders;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * Repeats the answers that {@link StaticFiles} has given for small files, without leaving the event loop. A version's files never change,
 * but the operator can deny the version. One request a second therefore takes the full path, which confirms the version.
 */
final class ResponseCache {

    private static final long MAX_BYTES = 16 << 20;
    private static final int OVERHEAD_BYTES = 1_024;
    private static final int MAX_VERSIONS = 128;
    private static final long RENEW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** An unconfirmed version is no longer answered after this time. */
    private static final long LEASE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private record Key(Bytes32 version, String path, boolean gzip) {
        static Key of(Bytes32 version, HttpServerRequest request) {
            String target = request.uri();
            int query = target.indexOf('?');
            return new Key(
                    version, query < 0 ? target : target.substring(0, query), AcceptEncoding.allowsGzip(request));
        }
    }

    private record Answer(String tag, Map<AsciiString, AsciiString> headers, ByteBuffer body) {}

    private record Lease(long sinceNanos, AtomicBoolean renewing) {}

    private final LongSupplier nanos;
    private final Cache<Bytes32, Lease> leases =
            CacheBuilder.newBuilder().maximumSize(MAX_VERSIONS).build();
    private final Cache<Key, Answer> answers = CacheBuilder.newBuilder()
            .maximumWeight(MAX_BYTES)
            .weigher((Key key, Answer answer) ->
                    OVERHEAD_BYTES + key.path().length() + answer.body().capacity())
            .build();

    ResponseCache(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns nothing if the request must take the full path. */
    Optional<Mono<Void>> answer(Bytes32 version, HttpServerRequest request, HttpServerResponse response) {
        Answer answer = isPlain(request) ? answers.getIfPresent(Key.of(version, request)) : null;
        String held = request.requestHeaders().get(HttpHeaderNames.IF_NONE_MATCH);
        if (answer == null || (held != null && !held.equals(answer.tag())) || !isConfirmed(version)) {
            return Optional.empty();
        }
        answer.headers().forEach(response.responseHeaders()::add);
        if (held != null) {
            response.responseHeaders().remove(HttpHeaderNames.CONTENT_LENGTH).remove(HttpHeaderNames.CONTENT_ENCODING);
            return Optional.of(response.status(HttpResponseStatus.NOT_MODIFIED).send());
        }
        return Optional.of(
                response.sendObject(Unpooled.wrappedBuffer(answer.body())).then());
    }

    /** An ordinary port tells no time of modification, so the conditions on dates have no effect there. */
    private static boolean isPlain(HttpServerRequest request) {
        return request.method().equals(HttpMethod.GET)
                && !request.requestHeaders().contains(HttpHeaderNames.RANGE)
                && !request.requestHeaders().contains(HttpHeaderNames.IF_MATCH);
    }

    private boolean isConfirmed(Bytes32 version) {
        Lease lease = leases.getIfPresent(version);
        if (lease == null) {
            return false;
        }
        long ageNanos = nanos.getAsLong() - lease.sinceNanos();
        return ageNanos < RENEW_NANOS
                || (ageNanos < LEASE_NANOS && lease.renewing().getAndSet(true));
    }

    Exchange recording(Bytes32 version, Exchange exchange) {
        leases.put(version, new Lease(nanos.getAsLong(), new AtomicBoolean()));
        return isPlain(exchange.request())
                ? new Exchange(
                        exchange.request(),
                        exchange.response(),
                        exchange.writeTimeout(),
                        (headers, body) -> answers.put(Key.of(version, exchange.request()), answerOf(headers, body)))
                : exchange;
    }

    /** {@link FileResponse} gives a weak tag to exactly the answers that are compressed. */
    private static Answer answerOf(HttpHeaders sent, byte[] file) {
        HttpHeaders headers = HttpHeaders.copyOf(sent);
        String tag = Objects.requireNonNullElse(headers.getETag(), "");
        byte[] body = file;
        if (tag.startsWith("W/")) {
            body = gzip(file);
            headers.set(HttpHeaders.CONTENT_ENCODING, "gzip");
            headers.setContentLength(body.length);
        }
        Map<AsciiString, AsciiString> lines = new LinkedHashMap<>();
        headers.forEach((name, values) -> lines.put(AsciiString.of(name), AsciiString.of(String.join(", ", values))));
        return new Answer(tag, lines, ByteBuffer.wrap(body));
    }

    private static byte[] gzip(byte[] file) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteArray();
    }
}
