package org.nonos.mesh.kit.local;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.trust.BroughtRequest;
import org.nonos.mesh.local.trust.Observation;
import org.nonos.mesh.local.trust.ObserveRequest;
import org.nonos.mesh.local.trust.PrivateScoreView;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.local.trust.TrustScore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.PrivateScore;

/** This node's trust, as its other layers use it. */
public final class TrustClient {

    private static final long DEADLINE_MILLIS = 5_000;
    private static final int MAX_CALLS_IN_FLIGHT = 256;

    private final LocalChannels channels;
    private final AtomicInteger callsInFlight = new AtomicInteger();

    public TrustClient(LocalChannels channels) {
        this.channels = channels;
    }

    /**
     * Tells what a peer did on its link, for signed evidence.
     * It is not waited for: while trust is away or too slow, observations are lost, for each is
     * small and more come.
     *
     * @param positive units of the class, as {@link EvidenceClass} says
     * @param reason short and free of content: "chunk-hash-mismatch"
     * @param lost called when it did not arrive, on any thread
     */
    public void observe(
            NodeId subject, EvidenceClass evidenceClass, int positive, int negative, String reason, Runnable lost) {
        ObserveRequest request = request(subject, evidenceClass, positive, negative, reason);
        tell((trust, answer) -> trust.observe(request, answer), lost);
    }

    /** As {@link #observe}, for what this node learned as the origin of a circuit: it stays in the private tally. */
    public void observePrivately(
            NodeId subject, EvidenceClass evidenceClass, int positive, int negative, String reason, Runnable lost) {
        ObserveRequest request = request(subject, evidenceClass, positive, negative, reason);
        tell((trust, answer) -> trust.observePrivately(request, answer), lost);
    }

    private static ObserveRequest request(
            NodeId subject, EvidenceClass evidenceClass, int positive, int negative, String reason) {
        Observation observation = Observation.newBuilder()
                .setSubject(ByteString.copyFrom(subject.toArray()))
                .setEvidenceClassValue(evidenceClass.wireNumber())
                .setPositive(positive)
                .setNegative(negative)
                .setReason(reason)
                .build();
        return ObserveRequest.newBuilder().addObservations(observation).build();
    }

    /** Tells that a peer was the first with so many receipts that verified; not waited for either. */
    public void brought(NodeId peer, int receipts) {
        BroughtRequest request = BroughtRequest.newBuilder()
                .addPeers(ByteString.copyFrom(peer.toArray()))
                .setReceipts(receipts)
                .build();
        tell((trust, answer) -> trust.brought(request, answer), () -> {});
    }

    private void tell(BiConsumer<TrustGrpc.TrustStub, StreamObserver<Empty>> call, Runnable lost) {
        if (callsInFlight.incrementAndGet() > MAX_CALLS_IN_FLIGHT) {
            callsInFlight.decrementAndGet();
            lost.run();
            return;
        }
        call.accept(
                TrustGrpc.newStub(channels.to(Layer.TRUST)).withDeadlineAfter(DEADLINE_MILLIS, TimeUnit.MILLISECONDS),
                new StreamObserver<>() {
                    @Override
                    public void onNext(Empty value) {
                        // That it arrived is all.
                    }

                    @Override
                    public void onError(Throwable error) {
                        callsInFlight.decrementAndGet();
                        lost.run();
                    }

                    @Override
                    public void onCompleted() {
                        callsInFlight.decrementAndGet();
                    }
                });
    }

    /**
     * All scores, then every change worth telling, as long as the watch runs.
     *
     * @param away called each time that trust is lost: nobody's score is known then
     */
    public Watch<TrustScore> scores(Consumer<TrustScore> listener, Runnable away) {
        return scores(listener, () -> {}, away);
    }

    /**
     * As {@link #scores(Consumer, Runnable)}.
     *
     * @param asked called each time that trust is asked: it may have no score to tell, and is away only once {@code away}
     *     is called
     */
    public Watch<TrustScore> scores(Consumer<TrustScore> listener, Runnable asked, Runnable away) {
        return new Watch<>(
                observer -> {
                    asked.run();
                    TrustGrpc.newStub(channels.to(Layer.TRUST))
                            .watchScores(Empty.getDefaultInstance(), toldWhenAway(observer, away));
                },
                listener);
    }

    /** The private tally, then its changes, as long as the watch runs. */
    public Watch<PrivateScoreView> privateScores(Consumer<PrivateScore> listener) {
        return new Watch<>(
                observer -> TrustGrpc.newStub(channels.to(Layer.TRUST))
                        .watchPrivateScores(Empty.getDefaultInstance(), observer),
                view -> listener.accept(new PrivateScore(
                        NodeId.of(view.getNodeId().toByteArray()),
                        view.getEarned(),
                        view.getDoubted(),
                        view.getLied())));
    }

    private static StreamObserver<TrustScore> toldWhenAway(StreamObserver<TrustScore> observer, Runnable away) {
        return new StreamObserver<>() {
            @Override
            public void onNext(TrustScore score) {
                observer.onNext(score);
            }

            @Override
            public void onError(Throwable error) {
                away.run();
                observer.onError(error);
            }

            @Override
            public void onCompleted() {
                away.run();
                observer.onCompleted();
            }
        };
    }
}
