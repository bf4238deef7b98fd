package org.nonos.mesh.apps.releases.service.follow;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.apps.hosting.service.runtime.CapsuleClient;
import org.nonos.mesh.apps.releases.signal.HolderClient;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.gossip.ItemKind;
import org.nonos.mesh.local.patch.PatchesGrpc;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.AuditHolderRequest;
import org.nonos.mesh.local.state.OfferHolderRequest;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Carries out the calls for signals with the state and gossip layers. */
record LayerHolders(CapsuleClient capsules, LayerCalls layers) implements HolderClient {

    @Override
    public boolean offer(NodeId node, Holder record) {
        OfferHolderRequest request = OfferHolderRequest.newBuilder()
                .setNodeId(ByteString.copyFrom(node.toArray()))
                .setRecord(ByteString.copyFrom(record.encode()))
                .build();
        return succeeds(() -> capsules.state().offerHolder(request).getConfirmed());
    }

    @Override
    public boolean gossip(Holder record) {
        return succeeds(() -> !expectsFullPaths()) && publish(layers, record);
    }

    /** Gossips a record from this node, and returns false for any failure. */
    static boolean publish(LayerCalls layers, Holder record) {
        GossipItem item = GossipItem.newBuilder()
                .setKind(ItemKind.HOLDER)
                .setPayload(ByteString.copyFrom(record.encode()))
                .build();
        return succeeds(() -> GossipGrpc.newBlockingStub(layers.channel(Layer.GOSSIP))
                .withDeadlineAfter(LayerCalls.QUICK)
                .publish(item)
                .getRefused()
                .isEmpty());
    }

    private boolean expectsFullPaths() {
        return RoutingGrpc.newBlockingStub(layers.channel(Layer.ROUTING))
                .withDeadlineAfter(LayerCalls.QUICK)
                .anonymity(Empty.getDefaultInstance())
                .getExpectsFullPaths();
    }

    @Override
    public boolean audit(NodeId node, Bytes32 capsule) {
        AuditHolderRequest request = AuditHolderRequest.newBuilder()
                .setNodeId(ByteString.copyFrom(node.toArray()))
                .setCapsuleId(ByteString.copyFrom(capsule.toArray()))
                .build();
        return succeeds(() -> capsules.state().auditHolder(request).getConfirmed());
    }

    @Override
    public List<NodeId> holders(Bytes32 capsule) {
        return capsules.state().capsule(CapsuleClient.about(capsule)).getHoldersList().stream()
                .map(it -> NodeId.of(it.toByteArray()))
                .toList();
    }

    @Override
    public long uploadedBytes(Bytes32 capsule) {
        // A seed that fetches a patch asks for no byte of the capsule itself.
        return servedBytes(capsule)
                + ListParts.join(PatchesGrpc.newBlockingStub(layers.channel(Layer.STATE))
                                .withDeadlineAfter(LayerCalls.PATIENT)
                                .held(Empty.getDefaultInstance()))
                        .getPatchesList()
                        .stream()
                        .filter(it -> it.getTarget().equals(ByteString.copyFrom(capsule.toArray())))
                        .mapToLong(
                                it -> servedBytes(Bytes32.of(it.getCapsuleId().toByteArray())))
                        .sum();
    }

    private long servedBytes(Bytes32 capsule) {
        return capsules.state().uploaded(CapsuleClient.about(capsule)).getBytes();
    }

    private static boolean succeeds(BooleanSupplier call) {
        try {
            return call.getAsBoolean();
        } catch (StatusRuntimeException | CallFailure _) {
            return false;
        }
    }
}
