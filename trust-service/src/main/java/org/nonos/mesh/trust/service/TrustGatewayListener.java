package org.nonos.mesh.trust.service;

import java.util.Set;
import java.util.function.Consumer;
import org.nonos.mesh.kit.gateway.GatewayListener;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.local.gateway.IdentityResponse;
import org.nonos.mesh.local.gateway.LinkUp;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.trust.TrustInput;
import org.nonos.mesh.trust.TrustLayerInput;
import org.nonos.mesh.trust.fee.FeeInput;

/** Hands what the gateway tells to the trust core. */
final class TrustGatewayListener implements GatewayListener {

    private final Consumer<TrustLayerInput> core;
    private final Findings findings;
    private final Set<NodeId> named;

    TrustGatewayListener(Consumer<TrustLayerInput> core, Findings findings, Set<NodeId> named) {
        this.named = named;
        this.core = core;
        this.findings = findings;
    }

    @Override
    public void onAttached(IdentityResponse identity) {
        findings.clear(TrustFindings.DETACHED.code());
        core.accept(new TrustInput.Detached());
        core.accept(new TrustInput.StandingGranted(named, identity.getClosed()));
        if (NodeId.decode(identity.getNodeId().toByteArray()) instanceof Decoded.Ok<NodeId>(NodeId self)) {
            core.accept(new TrustInput.Identified(self));
        }
    }

    @Override
    public void onBans(Set<NodeId> banned) {
        core.accept(new TrustInput.BansChanged(banned));
    }

    @Override
    public void onDetached() {
        findings.raise(TrustFindings.DETACHED);
        core.accept(new TrustInput.Detached());
    }

    @Override
    public void onLinkUp(NodeId peer, LinkUp link) {
        core.accept(new TrustInput.LinkUp(peer, link.getRemoteAddress()));
    }

    @Override
    public void onLinkDown(NodeId peer, LinkEnd reason) {
        core.accept(new TrustInput.LinkDown(peer, reason.isOrderly()));
    }

    @Override
    public void onFares(FareCount count) {
        core.accept(new TrustLayerInput.Fees(new FeeInput.Counted(count)));
    }

    @Override
    public void onFrame(NodeId peer, int message, byte[] payload) {
        core.accept(new TrustInput.FrameIn(peer, message, payload));
    }
}
