package org.nonos.mesh.state.service.runtime;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.RoutingClient;
import org.nonos.mesh.kit.local.TrustClient;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.RecordChange;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.trust.TrustScore;
import org.nonos.mesh.local.trust.TrustVerdict;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.state.api.StateInput;

/** Tells the core whom it can turn to: routing's storers and trust's scores. While either is away, what it said last counts. */
final class SourceSubscription implements AutoCloseable {

    private final List<Watch<?>> watches;

    SourceSubscription(LocalChannels channels, Consumer<StateInput> core) {
        this.watches = List.of(
                new RoutingClient(channels).storers(storers -> core.accept(new StateInput.StorersChanged(storers))),
                new Watch<RecordChange>(
                        observer -> DiscoveryGrpc.newStub(channels.to(Layer.DISCOVERY))
                                .watchSelf(Empty.getDefaultInstance(), observer),
                        change -> seeding(change).ifPresent(core)),
                new TrustClient(channels).scores(score -> core.accept(score(score)), () -> {}),
                new TrustClient(channels).privateScores(score -> core.accept(new StateInput.TallyChanged(score))));
    }

    private static Optional<StateInput> seeding(RecordChange own) {
        return NodeRecord.peek(own.getRecord().getSignedRecord().toByteArray())
                .asOptional()
                .map(record -> new StateInput.Seeding(
                        Capability.STORE.in(record.claim().facts().capabilities())));
    }

    private static StateInput score(TrustScore score) {
        return new StateInput.TrustChanged(
                NodeId.of(score.getNodeId().toByteArray()),
                score.getVerdict() == TrustVerdict.DISTRUSTED,
                score.getScore());
    }

    void start() {
        watches.forEach(Watch::start);
    }

    @Override
    public void close() {
        watches.forEach(Watch::stop);
    }
}
