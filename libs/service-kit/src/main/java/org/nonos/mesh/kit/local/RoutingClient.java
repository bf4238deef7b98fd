package org.nonos.mesh.kit.local;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.routing.StorersView;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.topology.Storers;

/** This node's routing, as its other layers use it. */
public record RoutingClient(LocalChannels channels) {

    /** Routing refuses with this {@link LayerRefusal#code} when it has no circuit from this node back to itself. */
    public static final String DESTINATION_SELF = "destination-self";
    /** Follows the storers, and with them the verified nodes. While routing is down, its last answer stands. */
    public Watch<StorersView> storers(Consumer<Storers> listener) {
        return new Watch<>(
                observer -> RoutingGrpc.newStub(channels.to(Layer.ROUTING))
                        .watchStorers(Empty.getDefaultInstance(), ListParts.joiner(observer, StorersView::getMore)),
                view -> listener.accept(storersOf(view)));
    }

    /** Returns those of the nodes whose records are current, or none while routing is down. This call blocks. */
    public Set<NodeId> knownAmong(Set<NodeId> nodes) {
        try {
            return ListParts.join(RoutingGrpc.newBlockingStub(channels.to(Layer.ROUTING))
                            .withDeadlineAfter(Duration.ofSeconds(10))
                            .zoneNodes(Empty.getDefaultInstance()))
                    .getNodesList()
                    .stream()
                    .map(node -> NodeId.of(node.getNodeId().toByteArray()))
                    .filter(nodes::contains)
                    .collect(Collectors.toUnmodifiableSet());
        } catch (StatusRuntimeException _) {
            return Set.of();
        }
    }

    private static Storers storersOf(StorersView view) {
        List<Storers.Storer> all = view.getStorersList().stream()
                .map(storer -> new Storers.Storer(
                        NodeId.of(storer.getNodeId().toByteArray()), storer.getPlace(), storer.getNetwork()))
                .toList();
        return new Storers(view.getRadius(), all, view.getVerified())
                .withSubstitutes(view.getSubstitutesList().stream()
                        .map(it -> NodeId.of(it.toByteArray()))
                        .toList())
                .with(new EstablishedNodes(view.getEstablishedList().stream()
                        .map(it -> NodeId.of(it.toByteArray()))
                        .toList()));
    }
}
