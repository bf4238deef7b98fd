package org.nonos.mesh.trust.service;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.SelfFacts;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.trust.TrustEffect.AdvertiseRoot;

/** Keeps discovery told of the root over all evidence and of the score, which this node's beacon names. */
final class EvidenceRootClient {

    private static final long CALL_DEADLINE_MILLIS = 2_000;
    private static final long TOLD_AGAIN_MILLIS = 30_000;

    private final LocalChannels channels;
    private final ScheduledExecutorService worker;
    private final Findings findings;
    private final AtomicBoolean retryWaits = new AtomicBoolean();
    private volatile @Nullable AdvertiseRoot root;

    EvidenceRootClient(LocalChannels channels, ScheduledExecutorService worker, Findings findings) {
        this.channels = channels;
        this.worker = worker;
        this.findings = findings;
    }

    void start() {
        worker.scheduleWithFixedDelay(
                new PeriodicTask(this::tell), TOLD_AGAIN_MILLIS, TOLD_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
    }

    void changed(AdvertiseRoot newest) {
        root = newest;
        tell();
    }

    private void tell() {
        AdvertiseRoot known = root;
        if (known != null) {
            SelfFacts facts = SelfFacts.newBuilder()
                    .setEvidenceRoot(ByteString.copyFrom(known.root().toArray()))
                    .setVouchedScore(known.score().value())
                    .build();
            DiscoveryGrpc.newStub(channels.to(Layer.DISCOVERY))
                    .withDeadlineAfter(CALL_DEADLINE_MILLIS, TimeUnit.MILLISECONDS)
                    .advertise(facts, new Heard());
        }
    }

    /** At most one further try waits, however many have failed. */
    private void tellSoon() {
        if (!worker.isShutdown() && retryWaits.compareAndSet(false, true)) {
            worker.schedule(
                    () -> {
                        retryWaits.set(false);
                        tell();
                    },
                    CALL_DEADLINE_MILLIS,
                    TimeUnit.MILLISECONDS);
        }
    }

    /** The answer says only whether discovery is there. */
    private final class Heard implements StreamObserver<Empty> {
        @Override
        public void onNext(Empty answer) {
            findings.clear(TrustFindings.DISCOVERY_AWAY.code());
        }

        @Override
        public void onError(Throwable error) {
            findings.raise(TrustFindings.DISCOVERY_AWAY);
            tellSoon();
        }

        @Override
        public void onCompleted() {
            // One answer was all.
        }
    }
}
