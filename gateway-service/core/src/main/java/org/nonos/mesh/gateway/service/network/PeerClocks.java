package org.nonos.mesh.gateway.service.network;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.link.ClockVote;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.NodeClock;
import org.nonos.mesh.kit.local.RoutingClient;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.protocol.identity.NodeId;

/** Says whether the linked nodes agree with this node's time of day. Links over an overlay exchange no time, so their records stand in. */
final class PeerClocks {
    private final Links links;
    private final RoutingClient routing;
    private final NodeClock clock;
    private final AtomicBoolean asking = new AtomicBoolean();
    /** Routing knows a node only while its record is current by this node's clock. */
    private volatile Set<NodeId> currentPeers = Set.of();

    PeerClocks(Links links, LocalChannels channels) {
        this.links = links;
        this.routing = new RoutingClient(channels);
        this.clock = channels.clock();
    }

    /** Never waits, because cores call it. */
    boolean agree() {
        if (ClockCheck.isUnset(clock.getAsLong())) {
            return false;
        }
        List<ClockVote> votes = links.clockVotes();
        return votes.isEmpty()
                ? links.all().stream().map(Link::peer).anyMatch(currentPeers::contains)
                : ClockVote.confirm(votes, clock.correctionMillis());
    }

    /** Asks routing in the background, if there are links but no votes, and the answer is still needed. */
    void refresh() {
        Set<NodeId> linked = links.all().stream().map(Link::peer).collect(Collectors.toSet());
        if (linked.isEmpty() || !links.clockVotes().isEmpty()) {
            currentPeers = Set.of();
        } else if (clock.check().agreedMillis() == 0 && asking.compareAndSet(false, true)) {
            Thread.startVirtualThread(() -> {
                try {
                    currentPeers = routing.knownAmong(linked);
                } finally {
                    asking.set(false);
                }
            });
        }
    }
}
