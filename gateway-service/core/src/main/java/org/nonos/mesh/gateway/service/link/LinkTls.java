package org.nonos.mesh.gateway.service.link;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.internal.tcnative.SSL;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * TLS 1.3 by BoringSSL, both ends authenticated, with a certificate that is replaced when half of its life is over.
 * The key exchange is X25519MLKEM768 (draft-ietf-tls-ecdhe-mlkem) and, unless the operator allows otherwise, nothing else.
 */
final class LinkTls {

    private static final String HYBRID = "X25519MLKEM768";

    private final Signer signer;
    private final SecureRandom random;
    private final LongSupplier clock;
    private final String[] groups;
    private Instant renewAt = Instant.MIN;
    private volatile Contexts contexts;

    private record Contexts(SslContext client, SslContext server) {}

    LinkTls(Signer signer, SecureRandom random, LongSupplier clock, boolean postQuantumRequired) {
        this(signer, random, clock, postQuantumRequired ? new String[] {HYBRID} : new String[] {HYBRID, "X25519"});
    }

    LinkTls(Signer signer, SecureRandom random, LongSupplier clock, String[] groups) {
        if (!OpenSsl.isAvailable()) {
            throw new OperatorError(
                    "tls-unavailable",
                    "BoringSSL's native library does not load on this machine, so links cannot be made;"
                            + " use Linux, macOS or Windows on x86-64 or arm64 with a writable temporary folder",
                    OpenSsl.unavailabilityCause());
        }
        this.signer = signer;
        this.random = random;
        this.clock = clock;
        this.groups = groups.clone();
        this.contexts = renew(now());
    }

    SslHandler clientHandler(ByteBufAllocator allocator, long timeoutMillis) {
        return handler(current().client(), allocator, timeoutMillis);
    }

    SslHandler serverHandler(ByteBufAllocator allocator, long timeoutMillis) {
        return handler(current().server(), allocator, timeoutMillis);
    }

    private static SslHandler handler(SslContext context, ByteBufAllocator allocator, long timeoutMillis) {
        SslHandler handler = context.newHandler(allocator);
        handler.setHandshakeTimeoutMillis(timeoutMillis);
        handler.setCloseNotifyFlushTimeoutMillis(1_000);
        return handler;
    }

    /**
     * Names one TLS session: equal at its two ends, and different on the two sides of anybody in between. Netty offers no exporter
     * (RFC 9266), so this hashes what BoringSSL calls the master key: in TLS 1.3 the resumption secret, which covers the key exchange and
     * the whole transcript. Empty once the connection is closed.
     */
    static Optional<Bytes32> channelBinding(SslHandler handler) {
        ReferenceCountedOpenSslEngine engine = (ReferenceCountedOpenSslEngine) handler.engine();
        // The engine frees its native session under this lock.
        synchronized (engine) {
            long ssl = engine.sslPointer();
            return Optional.ofNullable(ssl == 0 ? null : SSL.getMasterKey(ssl))
                    .filter(secret ->
                            secret.length >= Bytes32.LENGTH && !Arrays.equals(secret, new byte[secret.length]))
                    .map(secret -> Hashes.domain("link-session", secret));
        }
    }

    private synchronized Contexts current() {
        if (!now().isBefore(renewAt) || now().isBefore(renewAt.minus(LinkCertificate.LIFETIME))) {
            contexts = renew(now());
        }
        return contexts;
    }

    private Contexts renew(Instant now) {
        LinkCertificate certificate = LinkCertificate.issue(signer, random, now);
        renewAt = now.plus(LinkCertificate.LIFETIME.dividedBy(2));
        try {
            SslContext client = common(
                            SslContextBuilder.forClient().keyManager(certificate.key(), certificate.certificate()))
                    .endpointIdentificationAlgorithm(null)
                    .build();
            SslContext server = common(SslContextBuilder.forServer(certificate.key(), certificate.certificate()))
                    .clientAuth(ClientAuth.REQUIRE)
                    .build();
            return new Contexts(client, server);
        } catch (SSLException e) {
            throw new OperatorError(
                    "tls-unavailable", "BoringSSL refuses this node's link settings: " + e.getMessage(), e);
        }
    }

    private SslContextBuilder common(SslContextBuilder builder) {
        return builder.sslProvider(SslProvider.OPENSSL)
                // The store only hands the key over, in memory. The usual kind spends PBKDF2 on an empty password.
                .keyStoreType("JKS")
                .protocols("TLSv1.3")
                .trustManager(new PeerTrustManager(clock))
                .option(OpenSslContextOption.GROUPS, groups);
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.getAsLong());
    }
}
