package org.nonos.mesh.gateway.service.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Objects;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.core.publisher.Flux;

/** Hashes a request while its endpoint reads it, so that a body of any length can be compared with that of a retry. */
final class HashedRequest extends ServerHttpRequestDecorator {

    private final MessageDigest digest = Hashes.newSha256();
    private volatile Bytes32 bodyHash = Bytes32.ZERO;
    private volatile boolean broken;

    HashedRequest(ServerHttpRequest request) {
        super(request);
    }

    @Override
    public Flux<DataBuffer> getBody() {
        return super.getBody()
                .doOnNext(this::hash)
                .doOnComplete(() -> bodyHash = Bytes32.of(digest.digest()))
                .doOnError(_ -> broken = true);
    }

    private void hash(DataBuffer buffer) {
        try (DataBuffer.ByteBufferIterator parts = buffer.readableByteBuffers()) {
            parts.forEachRemaining(digest::update);
        }
    }

    /** Covers the path and the query. */
    Bytes32 targetHash() {
        return Hashes.sha256(
                (getURI().getRawPath() + "?" + Objects.toString(getURI().getRawQuery(), "")).getBytes(UTF_8));
    }

    /** Returns zero unless the body has been read to its end. */
    Bytes32 bodyHash() {
        return bodyHash;
    }

    /** Returns whether the body has failed to arrive, in which case no endpoint creates anything. */
    boolean isBroken() {
        return broken;
    }
}
