package org.nonos.mesh.routing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/**
 * Opens the links that circuits want. A circuit names a node, never an address: that comes from this node's own roll. One
 * dial to a node at a time, and none for a while after a failure.
 */
final class RelayDialler {

    /** Half of what the gateway dials at once by default: the rest is left to discovery and guards. */
    static final int MOST_AT_ONCE = 16;
    /** The origin gives a hop three seconds, its handshake included. A slow node waits longer, as the origins of a slow mesh do. */
    static final long DIAL_MILLIS = 2_000;

    static final long FIRST_REST_MILLIS = 30_000;
    private static final Backoff RESTS = new Backoff(FIRST_REST_MILLIS, 600_000);
    private static final int MOST_RESTING = 4_096;
    private static final long CHECK_MILLIS = 600_000;

    /** For this long after a node's first link, its link-states may still be incomplete. */
    private static final long START_MILLIS = 10_000;

    private final Nodes nodes;
    private final BuildPace pace;
    private final Map<NodeId, Long> beganAtMillis = new LinkedHashMap<>();
    private final Map<NodeId, Rest> resting = new BoundedMap<>(MOST_RESTING);

    private final Map<NodeId, Long> checkAtMillis = new BoundedMap<>(MOST_RESTING);
    private long firstLinkAtMillis = Long.MAX_VALUE;

    private record Rest(long sinceMillis, long lengthMillis) {}

    RelayDialler(Nodes nodes, BuildPace pace) {
        this.pace = pace;
        this.nodes = nodes;
    }

    void wanted(NodeId peer, long steadyMillis, Effects<RoutingEffect> out) {
        if (beganAtMillis.containsKey(peer)) {
            return;
        }
        Optional<String> endpoint = nodes.find(peer)
                .filter(node -> node.verdict() != TrustLevel.DISTRUSTED)
                .flatMap(Relay::listedEndpoint);
        Rest rest = resting.get(peer);
        if (endpoint.isEmpty()) {
            refuse(peer, "dial-unlisted", out);
        } else if (rest != null && steadyMillis - rest.sinceMillis < rest.lengthMillis) {
            refuse(peer, "dial-resting", out);
        } else if (beganAtMillis.size() >= MOST_AT_ONCE) {
            refuse(peer, "dial-busy", out);
        } else {
            beganAtMillis.put(peer, steadyMillis);
            out.add(new RoutingEffect.Dial(peer, List.of(endpoint.get())));
        }
    }

    void linked(NodeId peer) {
        beganAtMillis.remove(peer);
        resting.remove(peer);
        if (nodes.hasEndedOutage(peer)) {
            resting.clear();
        }
    }

    void failed(NodeId peer, long steadyMillis, Effects<RoutingEffect> out) {
        if (beganAtMillis.remove(peer) != null) {
            Rest last = resting.get(peer);
            long lengthMillis = RESTS.after(last == null ? 0 : last.lengthMillis);
            resting.put(peer, new Rest(steadyMillis, lengthMillis));
            refuse(peer, "dial-failed", out);
        }
    }

    private static void refuse(NodeId peer, String reason, Effects<RoutingEffect> out) {
        out.add(new RoutingEffect.RefuseLink(peer));
        out.add(new RoutingEffect.Refused(reason));
    }

    /**
     * A relay beyond a partition would stay on paths for as long as its entry lasts, unless this node happened to dial it. What a circuit
     * has shown must not cause that dial, because the dial would reveal the circuit's origin.
     */
    private void checkUnconfirmed(long steadyMillis, Effects<RoutingEffect> out) {
        for (NodeId relay : nodes.unconfirmedRelays()) {
            if (steadyMillis >= checkAtMillis.getOrDefault(relay, Long.MIN_VALUE) && !pace.isSlowItself(steadyMillis)) {
                checkAtMillis.put(relay, steadyMillis + CHECK_MILLIS);
                out.add(new RoutingEffect.ExpectBriefLink(relay));
                wanted(relay, steadyMillis, out);
            }
        }
    }

    void tick(long steadyMillis, Effects<RoutingEffect> out) {
        if (firstLinkAtMillis <= steadyMillis - START_MILLIS && !nodes.own().isGuest()) {
            checkUnconfirmed(steadyMillis, out);
        }
        firstLinkAtMillis = nodes.linked().isEmpty() ? Long.MAX_VALUE : Math.min(firstLinkAtMillis, steadyMillis);
        // A dial that is given up too early still makes its link, and the origin's next path makes another.
        long graceMillis = pace.stretchByOwnDelay(DIAL_MILLIS, steadyMillis) - DIAL_MILLIS;
        while (dueAtMillis() <= steadyMillis - graceMillis) {
            failed(beganAtMillis.keySet().iterator().next(), steadyMillis, out);
        }
    }

    long dueAtMillis() {
        return beganAtMillis.isEmpty()
                ? Long.MAX_VALUE
                : beganAtMillis.values().iterator().next() + DIAL_MILLIS;
    }
}
