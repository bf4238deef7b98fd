package org.nonos.mesh.routing;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.TopologyTable;

/**
 * When our own link-state is signed and published: before it expires, within an interval of any change, and sooner after a change that matters to others.
 * Sequence numbers follow the clock, so they grow over a restart without being stored; one heard back from before moves
 * them on.
 *
 * <p>A change matters when a quarter of the links are others than those of the last list, or when a new peer has so few
 * edges that it is hard to reach without this one. Lists that come early keep a distance that doubles from one second to
 * a minute, so links that come and go do not make for a list a second.
 */
final class LinkStatePublisher {

    /** News within this time go out together. */
    private static final long GATHER_MILLIS = 1_000;

    private static final long MOST_APART_MILLIS = 60_000;
    private static final long SIGNER_MILLIS = 5_000;
    /** From so many edges on a node is found without those that were added last. */
    private static final int ENOUGH_EDGES = 4;

    private final RoutingLimits limits;
    private final ProofCycles cycles;
    private final Nodes nodes;
    private final TopologyTable topology;
    private final LinkHistory history = new LinkHistory();
    private Set<NodeId> listed = Set.of();
    private long lastSequence;
    private long nextMillis = Long.MIN_VALUE;
    private long intervalEndMillis = Long.MIN_VALUE;
    private long earliestMillis = Long.MIN_VALUE;
    private long apartMillis = GATHER_MILLIS;
    private boolean linksChanged;
    private long signingSinceMillis = Long.MIN_VALUE;
    /** Of the last one; where the clock was set forward that may be before the next is due. */
    private long expiresAtMillis = Long.MAX_VALUE;

    LinkStatePublisher(RoutingLimits limits, ProofCycles cycles, Nodes nodes, TopologyTable topology) {
        this.limits = limits;
        this.cycles = cycles;
        this.nodes = nodes;
        this.topology = topology;
    }

    void measured(RoutingInput.LinkQuality quality, long wallMillis) {
        history.measured(quality, wallMillis);
    }

    /** Returns whether a new list is due. */
    boolean probed(RoutingInput.LinkProbed probe, long steadyMillis) {
        boolean news = history.probed(probe.peer(), probe.peerRate());
        if (news) {
            again(steadyMillis);
        }
        return news;
    }

    void linksChanged(long steadyMillis) {
        if (!linksChanged) {
            linksChanged = true;
            nextMillis = Math.min(nextMillis, Math.max(intervalEndMillis, steadyMillis + GATHER_MILLIS));
            if (steadyMillis - apartMillis > earliestMillis) {
                apartMillis = GATHER_MILLIS;
            }
            earliestMillis = Math.max(earliestMillis, steadyMillis + GATHER_MILLIS);
        }
    }

    /** The last list did not reach anybody, or is not believed any more. */
    void again(long steadyMillis) {
        nextMillis = Math.min(nextMillis, steadyMillis + GATHER_MILLIS);
    }

    /** Somebody holds a list of ours with this sequence number. */
    void heardOwn(long sequence, long steadyMillis) {
        if (sequence > lastSequence) {
            lastSequence = sequence;
            again(steadyMillis);
        }
    }

    void tick(Clocks clocks, Effects<RoutingEffect> out) {
        long nowMillis = clocks.wallMillis();
        long steadyMillis = clocks.steadyMillis();
        boolean signing = signingSinceMillis != Long.MIN_VALUE && steadyMillis - signingSinceMillis < SIGNER_MILLIS;
        boolean nothingToSay = lastSequence == 0 && nodes.linked().isEmpty();
        if (signing || nothingToSay) {
            return;
        }
        if (steadyMillis >= nextMillis || nowMillis >= expiresAtMillis) {
            apartMillis = GATHER_MILLIS;
        } else if (linksChanged && steadyMillis >= earliestMillis && matters(nowMillis)) {
            apartMillis = Math.min(MOST_APART_MILLIS, 2 * apartMillis);
        } else {
            return;
        }
        sign(nowMillis, steadyMillis, out);
    }

    /** When {@link #tick} may have something to do, on the steady clock. */
    long dueAtMillis(long steadyMillis) {
        if (lastSequence == 0 && nodes.linked().isEmpty()) {
            return Long.MAX_VALUE;
        }
        return linksChanged && earliestMillis > steadyMillis ? Math.min(earliestMillis, nextMillis) : nextMillis;
    }

    private void sign(long nowMillis, long steadyMillis, Effects<RoutingEffect> out) {
        linksChanged = false;
        signingSinceMillis = steadyMillis;
        earliestMillis = steadyMillis + apartMillis;
        intervalEndMillis = steadyMillis + limits.linkStateMillis();
        nextMillis = Math.max(intervalEndMillis, steadyMillis + limits.linkStateLifeMillis() * 3 / 4);
        expiresAtMillis = nowMillis + limits.linkStateLifeMillis();
        lastSequence = Math.max(nowMillis, lastSequence + 1);
        listed = nodes.linkedMembers().map(Relay::id).collect(Collectors.toUnmodifiableSet());
        out.add(new RoutingEffect.SignLinkState(
                lastSequence, cycles.cycleAt(nowMillis), expiresAtMillis, edges(nowMillis)));
    }

    private boolean matters(long nowMillis) {
        List<NodeId> fresh = nodes.linkedMembers()
                .map(Relay::id)
                .filter(peer -> !listed.contains(peer))
                .toList();
        int kept = (int) nodes.linkedMembers().count() - fresh.size();
        int changes = fresh.size() + listed.size() - kept;
        return changes > 0 && 4 * changes >= listed.size()
                || listed.stream().anyMatch(this::hasLeftWithoutEntry)
                || fresh.stream()
                        .anyMatch(peer -> topology.neighbours(peer, nowMillis).size() < ENOUGH_EDGES);
    }

    /** Among few relays, only its peers' lists tell others that such a node is gone. */
    private boolean hasLeftWithoutEntry(NodeId peer) {
        return nodes.hasFewRelays()
                && nodes.find(peer)
                        .filter(node -> node.isHop() && !node.linked() && !node.isListed())
                        .isPresent();
    }

    void signed(boolean done, long steadyMillis) {
        signingSinceMillis = Long.MIN_VALUE;
        if (!done) {
            again(steadyMillis);
        }
    }

    /** Peers on the roll first, then the fastest, where there are more than a list may name. */
    private List<LinkState.Edge> edges(long nowMillis) {
        return nodes.linkedMembers()
                .map(node -> history.edge(node.id(), nowMillis))
                .sorted(Comparator.comparing((LinkState.Edge edge) ->
                                nodes.find(edge.peer()).filter(Relay::isListed).isPresent())
                        .thenComparingLong(LinkState.Edge::bytesPerSecond)
                        .reversed())
                .limit(LinkState.MAX_EDGES)
                .toList();
    }
}
