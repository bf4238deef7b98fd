package org.nonos.mesh.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.TopologyTable;

/**
 * Takes in the link-states of other nodes. Gossip brings only new ones, and a node signs one every five minutes, so after a start
 * routing asks its first peers for those that they hold. It also asks a peer that returns from beyond a partition, and gossips the
 * news, because the rest of this node's part has missed the same lists.
 */
final class LinkStateExchange {

    private static final int PEERS_ASKED = 4;
    private static final int MAX_STATES = 512;
    private static final int MAX_ASKING = 1_024;

    /** What a node learns within this time after its first link-state is no news to its peers. */
    private static final long START_MILLIS = 30_000;

    private final Nodes nodes;
    private final TopologyTable topology;
    private final LinkStatePublisher publisher;
    private final TokenBuckets<NodeId> answers = new TokenBuckets<>(0.1, 8, MAX_ASKING);

    /** Holds, for each peer that was asked, how many more link-states it may send. */
    private final Map<NodeId, Integer> allowances = new NewestMap<>(MAX_ASKING);

    private long firstHeardAtMillis = Long.MAX_VALUE;

    LinkStateExchange(Nodes nodes, TopologyTable topology, LinkStatePublisher publisher) {
        this.nodes = nodes;
        this.topology = topology;
        this.publisher = publisher;
    }

    void linked(NodeId peer, Effects<RoutingEffect> out) {
        if (nodes.linked().size() == 1) {
            allowances.clear();
            firstHeardAtMillis = Long.MAX_VALUE;
        }
        boolean returns = nodes.hasFewRelays() && (nodes.hasEndedOutage(peer) || !topology.holds(peer));
        if (returns || (allowances.size() < PEERS_ASKED && !allowances.containsKey(peer))) {
            allowances.put(peer, MAX_STATES);
            out.add(new RoutingEffect.Send(peer, new RollMessage.AskLinkStates()));
        }
    }

    void askedBy(NodeId peer, Clocks clocks, Effects<RoutingEffect> out) {
        if (!answers.take(peer, clocks.steadyMillis())) {
            out.add(new RoutingEffect.Refused("roll-rate"));
            return;
        }
        topology.fresh(clocks.wallMillis())
                .filter(state -> !state.issuer().equals(peer))
                .limit(MAX_STATES)
                .map(LinkState::encode)
                .gather(Gatherers.windowFixed(RollMessage.LinkStates.MAX_STATES))
                .forEach(states -> out.add(new RoutingEffect.Send(peer, new RollMessage.LinkStates(states))));
    }

    void toldBy(NodeId peer, List<byte[]> states, Clocks clocks, Effects<RoutingEffect> out) {
        int left = allowances.getOrDefault(peer, 0) - states.size();
        if (left < 0) {
            out.add(new RoutingEffect.Refused("link-states-unasked"));
            return;
        }
        allowances.replace(peer, left);
        boolean passesOn = nodes.hasFewRelays() && firstHeardAtMillis <= clocks.steadyMillis() - START_MILLIS;
        // Several peers send the same lists, so an old one is no fault here.
        for (byte[] state : states) {
            Optional<String> refusal = take(state, clocks);
            refusal.filter(code -> !code.equals(TopologyTable.OLD))
                    .ifPresent(code -> out.add(new RoutingEffect.Refused(code)));
            if (refusal.isEmpty() && passesOn) {
                out.add(new RoutingEffect.PublishLinkState(state));
            }
        }
    }

    /** Verifies a link-state and keeps it, or returns the reason for refusing it. */
    Optional<String> take(byte[] encoded, Clocks clocks) {
        firstHeardAtMillis = Math.min(firstHeardAtMillis, clocks.steadyMillis());
        return switch (LinkState.decode(encoded)) {
            case Decoded.Refused<LinkState>(String code, String _) -> Optional.of(code);
            case Decoded.Ok<LinkState>(LinkState own)
            when own.issuer().equals(nodes.own().id()) -> {
                publisher.heardOwn(own.sequence(), clocks.steadyMillis());
                yield Optional.empty();
            }
            case Decoded.Ok<LinkState>(LinkState state) ->
                topology.offer(state, nodes.find(state.issuer()).isPresent(), clocks.wallMillis());
        };
    }
}
