package org.nonos.mesh.apps.sharing.service.webmirror;

import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.mirror.WebContent;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.core.publisher.Flux;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** Answers one request, blocking. It holds one chunk at a time, however slowly the visitor reads. */
record WebResponse(HttpServerRequest request, HttpServerResponse response, VisitorLimits limits, WebMetrics metrics) {
    private static final Pattern ZONE =
            Pattern.compile("/v1/zones/([0-9a-f]{64})/(?:head|packs/([0-9a-f]{64})/(\\d{1,5})/([1-9]|1[0-6]))");

    /** Some chat programs escape the # of a link. The page repairs such an address. */
    private static final Pattern ESCAPED_LINK = Pattern.compile("/%23mesh", Pattern.CASE_INSENSITIVE);

    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(2);

    Outcome answer(ReaderFiles files, WebContent content) throws InterruptedException {
        if (!Set.of(HttpMethod.GET, HttpMethod.HEAD).contains(request.method())) {
            response.keepAlive(false);
            return Outcome.BAD_REQUEST;
        }
        String path = request.uri().split("\\?", 2)[0];
        ReaderFiles.Asset asset = files.byPath().get(ESCAPED_LINK.matcher(path).lookingAt() ? ReaderFiles.PAGE : path);
        if (asset != null) {
            return sendAsset(asset);
        }
        Matcher parts = ZONE.matcher(path);
        if (!parts.matches()) {
            return Outcome.UNKNOWN;
        }
        Bytes32 zone = hash(parts.group(1));
        response.header("Content-Type", "application/octet-stream");
        IntConsumer charge = bytes -> content.charge(zone, bytes);
        return parts.group(2) == null
                ? send(1, charge, _ -> content.head(zone))
                : send(
                        Integer.parseInt(parts.group(4)),
                        charge,
                        i -> content.chunk(
                                zone, new ChunkId(hash(parts.group(2)), Integer.parseInt(parts.group(3)) + i)));
    }

    private static Bytes32 hash(String digits) {
        return Bytes32.of(HexFormat.of().parseHex(digits));
    }

    private Outcome sendAsset(ReaderFiles.Asset asset) throws InterruptedException {
        List<String> accepted =
                List.of(request.requestHeaders().get("Accept-Encoding", "").split(", ?", -1));
        Optional<String> encoding = ReaderFiles.ENCODINGS.stream()
                .filter(it -> accepted.contains(it) && asset.encoded().containsKey(it))
                .findFirst();
        encoding.ifPresent(it -> response.header("Content-Encoding", it));
        response.header("Content-Type", asset.type());
        return send(
                1,
                _ -> {},
                _ -> new WebContent.Served(asset.encoded().getOrDefault(encoding.orElse("identity"), asset.plain())));
    }

    /**
     * The records have one size.
     *
     * @param sent is given the size of each record that the connection has taken
     */
    private Outcome send(int count, IntConsumer sent, IntFunction<WebContent.Answer> records)
            throws InterruptedException {
        for (int i = 0; i < count; i++) {
            switch (records.apply(i)) {
                case WebContent.Refusal refusal -> {
                    return Outcome.of(refusal);
                }
                case WebContent.Served(byte[] bytes) -> {
                    if (i == 0) {
                        response.header("Content-Length", String.valueOf(count * bytes.length));
                    }
                    if (request.method().equals(HttpMethod.HEAD)) {
                        return Outcome.SERVED;
                    }

                    Thread.sleep(limits.delayMillis(bytes.length));
                    // Reactor would take a single value that it can see for the whole body.
                    response.sendByteArray(Flux.just(bytes).hide()).then().block(WRITE_TIMEOUT);
                    metrics.sentBytes.increment(bytes.length);
                    sent.accept(bytes.length);
                }
            }
        }
        return Outcome.SERVED;
    }
}
