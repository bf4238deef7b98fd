package org.nonos.mesh.apps.hosting.service.site;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.ReadOnlyHttpHeaders;
import io.netty.util.AsciiString;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.ETag;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Repeats the answers that {@link StaticFiles} has given for the files that {@link PortFiles} holds, without leaving the event loop. A version's files never change,
 * but the operator can deny the version. One request a second therefore takes the full path, which confirms the version.
 */
final class ResponseCache {

    private static final long MAX_BYTES = 8 << 20;
    private static final int OVERHEAD_BYTES = 1_024;
    private static final int MAX_VERSIONS = 128;
    private static final long RENEW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** An unconfirmed version is no longer answered after this time. */
    private static final long LEASE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private record Key(Bytes32 version, String path, boolean gzip) {
        static Key of(Bytes32 version, String target, HttpHeaders request) {
            int query = target.indexOf('?');
            return new Key(
                    version, query < 0 ? target : target.substring(0, query), AcceptEncoding.allowsGzip(request));
        }
    }

    /** The two arrays hold names and values in turn. */
    private record Answer(ETag tag, String formattedTag, CharSequence[] headers, CharSequence[] unmodified) {}

    private record Lease(long sinceNanos, AtomicBoolean renewing) {}

    final PortFiles files = new PortFiles();

    private final LongSupplier nanos;
    private final Cache<Bytes32, Lease> leases =
            CacheBuilder.newBuilder().maximumSize(MAX_VERSIONS).build();
    private final Cache<Key, Answer> answers = CacheBuilder.newBuilder()
            .maximumWeight(MAX_BYTES)
            .weigher((Key key, Answer _) -> OVERHEAD_BYTES + key.path().length())
            .build();

    ResponseCache(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns nothing if the request must take the full path. */
    Optional<FullHttpResponse> answer(Bytes32 version, HttpRequest request) {
        HttpHeaders asked = request.headers();
        Answer answer = isBare(request) && isPlain(request.method(), asked)
                ? answers.getIfPresent(Key.of(version, request.uri(), asked))
                : null;
        String held = asked.get(HttpHeaderNames.IF_NONE_MATCH);
        if (answer == null || (held != null && !held.equals(answer.formattedTag())) || !isConfirmed(version)) {
            return Optional.empty();
        }
        return held == null
                ? files.find(answer.tag().tag(), answer.tag().weak())
                        .map(it -> response(HttpResponseStatus.OK, answer.headers(), it))
                : Optional.of(response(HttpResponseStatus.NOT_MODIFIED, answer.unmodified(), Unpooled.EMPTY_BUFFER));
    }

    private static FullHttpResponse response(HttpResponseStatus status, CharSequence[] headers, ByteBuf body) {
        CharSequence[] dated = Arrays.copyOf(headers, headers.length + 2);
        dated[headers.length] = HttpHeaderNames.DATE;
        dated[headers.length + 1] = HttpDate.now();
        return new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, status, body, new ReadOnlyHttpHeaders(false, dated), EmptyHttpHeaders.INSTANCE);
    }

    /** Returns whether the request is well formed and has no body. */
    private static boolean isBare(HttpRequest request) {
        return request.decoderResult().isSuccess()
                && !request.headers().contains(HttpHeaderNames.CONTENT_LENGTH)
                && !request.headers().contains(HttpHeaderNames.TRANSFER_ENCODING);
    }

    /** An ordinary port tells no time of modification, so the conditions on dates have no effect there. */
    private static boolean isPlain(HttpMethod method, HttpHeaders request) {
        return method.equals(HttpMethod.GET)
                && !request.contains(HttpHeaderNames.RANGE)
                && !request.contains(HttpHeaderNames.IF_MATCH);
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
        HttpServerRequest request = exchange.request();
        return isPlain(request.method(), request.requestHeaders())
                ? new Exchange(
                        exchange.request(),
                        exchange.response(),
                        exchange.writeTimeout(),
                        exchange.portFiles(),
                        (tag, headers) -> answers.put(
                                Key.of(version, request.uri(), request.requestHeaders()),
                                answerOf(tag, headers.toSingleValueMap())))
                : exchange;
    }

    private static Answer answerOf(ETag tag, Map<String, String> sent) {
        HttpHeaders headers = new DefaultHttpHeaders();
        SitePolicy.ordinary(headers);
        sent.forEach(headers::set);
        CharSequence[] whole = flattened(headers);
        headers.remove(HttpHeaderNames.CONTENT_LENGTH)
                .remove(HttpHeaderNames.CONTENT_TYPE)
                .remove(HttpHeaderNames.CONTENT_ENCODING);
        return new Answer(tag, tag.formattedTag(), whole, flattened(headers));
    }

    private static CharSequence[] flattened(HttpHeaders headers) {
        return headers.entries().stream()
                .flatMap(it -> Stream.of(it.getKey(), it.getValue()))
                .map(AsciiString::of)
                .toArray(CharSequence[]::new);
    }
}
