package org.nonos.mesh.routing.service;

import com.google.protobuf.ByteString;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.gateway.RemoteSigner;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.SelfFacts;
import org.nonos.mesh.local.gateway.CertifyOnionKeysRequest;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.onion.handshake.OnionKeyPeriod;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.routing.RoutingInput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the gateway for the secret of the onion keys of this period, and of the one before while it serves, until it
 * answers; and tells discovery the public part: each second until it has been heard, then each half minute, because
 * discovery may have been started anew, and because a period ends. After that it asks the gateway for the period's certificate.
 */
final class OnionKeyService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OnionKeyService.class);

    private static final long RETRY_SECONDS = 1;
    private static final long AGAIN_SECONDS = 30;
    private static final long DEADLINE_SECONDS = 1;
    private static final long CERTIFY_SECONDS = 10;

    private final RemoteSigner signer;
    private final LocalChannels channels;
    private final LongSupplier clock;
    private final Consumer<RoutingInput> core;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("mesh-routing-key").daemon(true).factory());
    private @Nullable OnionKeyPeriod period;
    private @Nullable OnionKeys keys;
    private long certifiedPeriod = -1;

    OnionKeyService(RemoteSigner signer, LocalChannels channels, LongSupplier clock, Consumer<RoutingInput> core) {
        this.signer = signer;
        this.channels = channels;
        this.clock = clock;
        this.core = core;
    }

    void start() {
        timer.execute(this::run);
    }

    private void run() {
        long againSeconds = RETRY_SECONDS;
        try {
            advertise(keys());
            certify();
            againSeconds = AGAIN_SECONDS;
        } catch (RuntimeException e) {
            LOG.debug("the onion key is not advertised or certified yet: {}", e.getMessage());
        }
        if (!timer.isShutdown()) {
            timer.schedule(this::run, againSeconds, TimeUnit.SECONDS);
        }
    }

    private OnionKeys keys() {
        NodeId self = signer.nodeId();
        OnionKeyPeriod now = OnionKeyPeriod.at(self, clock.getAsLong());
        OnionKeys known = keys;
        if (known == null || !now.equals(period)) {
            known = OnionKeys.of(self, signer.deriveSecret(OnionKeyPeriod.secretLabel(now.number())));
            if (now.previousServes() && now.number() > 0) {
                known = known.withPrevious(signer.deriveSecret(OnionKeyPeriod.secretLabel(now.number() - 1)));
            }
            keys = known;
            period = now;
            core.accept(new RoutingInput.OnionKeysReady(known));
        }
        return known;
    }

    private void certify() {
        long number = OnionKeyPeriod.at(signer.nodeId(), clock.getAsLong()).number();
        if (number == certifiedPeriod) {
            return;
        }
        ByteString certificate = GatewayGrpc.newBlockingStub(channels.to(Layer.GATEWAY))
                .withDeadlineAfter(CERTIFY_SECONDS, TimeUnit.SECONDS)
                .certifyOnionKeys(CertifyOnionKeysRequest.newBuilder()
                        .setPeriod((int) number)
                        .build())
                .getCertificate();
        if (!certificate.isEmpty()) {
            core.accept(new RoutingInput.OwnCertificate(certificate.toByteArray()));
        }
        certifiedPeriod = number;
    }

    private void advertise(OnionKeys own) {
        ByteString key = ByteString.copyFrom(own.publicKey());
        var answer = DiscoveryGrpc.newBlockingStub(channels.to(Layer.DISCOVERY))
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                .advertise(SelfFacts.newBuilder()
                        .setOnionKey(key.substring(0, OnionKeys.POINT_BYTES))
                        .setOnionKemKey(key.substring(OnionKeys.POINT_BYTES))
                        .build());
        LOG.trace("the onion key is advertised: {}", answer.getSerializedSize());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
