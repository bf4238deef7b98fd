package org.nonos.mesh.kit.gateway;

import java.util.Set;
import org.nonos.mesh.local.gateway.CircuitFrame;
import org.nonos.mesh.local.gateway.IdentityResponse;
import org.nonos.mesh.local.gateway.LinkQuality;
import org.nonos.mesh.local.gateway.LinkUp;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;

/** What the gateway tells an attached layer. Calls come one at a time; they should only hand over to the layer's core. */
public interface GatewayListener {

    /** Attached, again or for the first time: link-ups for all standing links follow. Forget earlier links. */
    default void onAttached(IdentityResponse identity) {}

    /** The gateway is away: there are no links until the next {@link #onAttached}. */
    default void onDetached() {}

    /** This machine is in another network, or has other endpoints; links that it has lost were told before. */
    default void onMoved(IdentityResponse identity) {}

    default void onLinkUp(NodeId peer, LinkUp link) {}

    default void onLinkDown(NodeId peer, LinkEnd reason) {}

    default void onFrame(NodeId peer, int message, byte[] payload) {}

    /** Discovery only; the source proves nothing. */
    default void onDatagram(String source, byte[] payload) {}

    /** Discovery only; who begins a conversation is not known. */
    default void onCircuitFrame(CircuitFrame frame) {}

    /** What trust has last decided; told again after attaching. */
    default void onStance(FeeStance stance) {}

    /** Trust only. */
    default void onFares(FareCount count) {}

    default void onQuality(NodeId peer, LinkQuality quality) {}

    default void onDialFailed(NodeId peer, LinkEnd reason) {}

    /** Says whether the node is near its monthly traffic limit. It is also called just before {@link #onAttached}. */
    default void onSavingTraffic(boolean saving) {}

    /** Gives all nodes that the operator has banned. It is called just before {@link #onAttached}, and after every change. */
    default void onBans(Set<NodeId> banned) {}

    /** Gives the layers that are frozen, or have lost the gateway and not come back. Only discovery is told. */
    default void onFailedLayers(Set<Layer> failed) {}

    /** Gives all members that are retired. Only discovery is told. */
    default void onRetired(Set<NodeId> retired) {}
}
