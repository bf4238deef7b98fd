package org.nonos.mesh.gateway.service.expose;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.local.discovery.RecordChange;
import org.nonos.mesh.local.discovery.RecordsRequest;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.routing.SlowRelayView;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.rendezvous.ClientInput;

/** The nodes of which discovery holds a whole onion key, unless routing finds them absent: those that a circuit can reach. */
final class MeshNodes {

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long ASK_SECONDS = 3;

    private final NodeId self;
    private final LocalChannels channels;
    private final Consumer<List<NodeId>> told;
    private final Consumer<ClientInput> client;
    private Map<NodeId, Double> factors = Map.of();
    private volatile long freshUntilNanos = System.nanoTime();

    /**
     * @param told gets them whenever discovery was asked, without this node
     * @param client gets those that do not offer to relay, and the slow ones; this node may be one
     */
    MeshNodes(NodeId self, LocalChannels channels, Consumer<List<NodeId>> told, Consumer<ClientInput> client) {
        this.client = client;
        this.self = self;
        this.channels = channels;
        this.told = told;
    }

    /** Asks anew when the last answer is old, and blocks until the new one is told. */
    synchronized void update() {
        if (isOld()) {
            try {
                DiscoveryGrpc.DiscoveryBlockingStub discovery = DiscoveryGrpc.newBlockingStub(
                                channels.to(Layer.DISCOVERY))
                        .withDeadlineAfter(ASK_SECONDS, TimeUnit.SECONDS);
                List<NodeRecordView> records = ListParts.join(discovery.records(
                                RecordsRequest.newBuilder().setBrief(true).build()))
                        .getRecordsList();
                updateFactors();
                List<NodeId> others = records.stream()
                        .filter(NodeRecordView::getReachableByCircuit)
                        .map(NodeRecordView::getNodeId)
                        .flatMap(id -> NodeId.decode(id.toByteArray()).asOptional().stream())
                        .filter(id -> !id.equals(self) && factors.getOrDefault(id, 1.0) > 0)
                        .toList();
                told.accept(others);
                client.accept(new ClientInput.NonRelays(nonRelays(records, ownRecord(discovery))));
                client.accept(new ClientInput.SlowRelays(factors));
            } catch (StatusRuntimeException e) {
                // The last answer stands. The node's status shows the failed call, or that discovery is down.
            }
            freshUntilNanos = System.nanoTime() + FRESH_NANOS;
        }
    }

    private void updateFactors() {
        try {
            factors = ListParts.join(RoutingGrpc.newBlockingStub(channels.to(Layer.ROUTING))
                            .withDeadlineAfter(ASK_SECONDS, TimeUnit.SECONDS)
                            .slowRelays(Empty.getDefaultInstance()))
                    .getRelaysList()
                    .stream()
                    .collect(Collectors.toMap(it -> NodeId.of(it.getNodeId().toByteArray()), SlowRelayView::getFactor));
        } catch (StatusRuntimeException e) {
            // Routing is away: its last word stands, and new records still count.
        }
    }

    private static Set<NodeId> nonRelays(List<NodeRecordView> others, Optional<NodeRecordView> own) {
        return Stream.concat(others.stream(), own.stream())
                .filter(record -> !record.getRelays())
                .flatMap(record -> NodeId.decode(record.getNodeId().toByteArray()).asOptional().stream())
                .collect(Collectors.toSet());
    }

    /** The first answer of a watch, which is then cancelled. */
    private static Optional<NodeRecordView> ownRecord(DiscoveryGrpc.DiscoveryBlockingStub discovery) {
        Context.CancellableContext call = Context.current().withCancellation();
        Context previous = call.attach();
        try {
            Iterator<RecordChange> changes = discovery.watchSelf(Empty.getDefaultInstance());
            return changes.hasNext() ? Optional.of(changes.next().getRecord()) : Optional.empty();
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        } finally {
            call.detachAndCancel(previous, null);
        }
    }

    private boolean isOld() {
        return System.nanoTime() - freshUntilNanos >= 0;
    }

    /** Like {@link #refresh}, however recent the last answer is. */
    void refreshNow() {
        freshUntilNanos = System.nanoTime();
        refresh();
    }

    /** Asks anew when the last answer is old, and does not wait for it. */
    void refresh() {
        if (isOld()) {
            Thread.ofVirtual().name("mesh-gateway-nodes").start(this::update);
        }
    }
}
