package org.nonos.mesh.discovery.service;

import java.util.Set;
import java.util.function.Consumer;
import org.nonos.mesh.discovery.DiscoveryInput;
import org.nonos.mesh.kit.gateway.GatewayListener;
import org.nonos.mesh.local.gateway.CircuitFrame;
import org.nonos.mesh.local.gateway.IdentityResponse;
import org.nonos.mesh.local.gateway.LinkQuality;
import org.nonos.mesh.local.gateway.LinkUp;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;

/** Hands what the gateway says to the core. */
final class DiscoveryGatewayListener implements GatewayListener {

    private final Consumer<DiscoveryInput> core;

    DiscoveryGatewayListener(Consumer<DiscoveryInput> core) {
        this.core = core;
    }

    @Override
    public void onAttached(IdentityResponse identity) {
        core.accept(new DiscoveryInput.Attached(
                NodeId.of(identity.getNodeId().toByteArray()), identity.getEndpointsList()));
    }

    @Override
    public void onDetached() {
        core.accept(new DiscoveryInput.Detached());
    }

    @Override
    public void onLinkUp(NodeId peer, LinkUp link) {
        core.accept(
                new DiscoveryInput.LinkUp(peer, link.getRemoteAddress(), link.getInbound(), link.getEndpointsList()));
    }

    @Override
    public void onLinkDown(NodeId peer, LinkEnd reason) {
        core.accept(new DiscoveryInput.LinkDown(peer, reason));
    }

    @Override
    public void onFrame(NodeId peer, int message, byte[] payload) {
        core.accept(new DiscoveryInput.FrameIn(peer, message, payload));
    }

    @Override
    public void onDatagram(String source, byte[] payload) {
        core.accept(new DiscoveryInput.Datagram(source, payload));
    }

    @Override
    public void onDialFailed(NodeId peer, LinkEnd reason) {
        core.accept(new DiscoveryInput.DialFailed(peer, reason));
    }

    @Override
    public void onMoved(IdentityResponse identity) {
        core.accept(
                new DiscoveryInput.Moved(NodeId.of(identity.getNodeId().toByteArray()), identity.getEndpointsList()));
    }

    @Override
    public void onStance(FeeStance stance) {
        core.accept(new DiscoveryInput.Priced(stance.lowestFare()));
    }

    @Override
    public void onQuality(NodeId peer, LinkQuality quality) {
        core.accept(new DiscoveryInput.LinkRtt(peer, quality.getRttMicros()));
        core.accept(new DiscoveryInput.RateMeasured(quality.getDeliveredBytesPerSecond()));
    }

    @Override
    public void onCircuitFrame(CircuitFrame frame) {
        core.accept(new DiscoveryInput.CircuitFrameIn(
                frame.getConversation(), frame.getMessage(), frame.getPayload().toByteArray()));
    }

    @Override
    public void onSavingTraffic(boolean saving) {
        core.accept(new DiscoveryInput.SavingTraffic(saving));
    }

    @Override
    public void onFailedLayers(Set<Layer> failed) {
        core.accept(new DiscoveryInput.LayersFailed(failed));
    }

    @Override
    public void onRetired(Set<NodeId> retired) {
        core.accept(new DiscoveryInput.Retired(retired));
    }
}
