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
    /** The origin gives a hop three seconds, its handshake included. */
    static final long DIAL_MILLIS = 2_000;

    static final long FIRST_REST_MILLIS = 30_000;
    private static final Backoff RESTS = new Backoff(FIRST_REST_MILLIS, 600_000);
    private static final int MOST_RESTING = 4_096;

    private final Nodes nodes;
    private final Map<NodeId, Long> deadlines = new LinkedHashMap<>();
    private final Map<NodeId, Rest> resting = new BoundedMap<>(MOST_RESTING);

    private record Rest(long sinceMillis, long lengthMillis) {}

    RelayDialler(Nodes nodes) {
        this.nodes = nodes;
    }

    void wanted(NodeId peer, long steadyMillis, Effects<RoutingEffect> out) {
        if (deadlines.containsKey(peer)) {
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
        } else if (deadlines.size() >= MOST_AT_ONCE) {
            refuse(peer, "dial-busy", out);
        } else {
            deadlines.put(peer, steadyMillis + DIAL_MILLIS);
            out.add(new RoutingEffect.Dial(peer, List.of(endpoint.get())));
        }
    }

    void linked(NodeId peer) {
        deadlines.remove(peer);
        resting.remove(peer);
    }

    void failed(NodeId peer, long steadyMillis, Effects<RoutingEffect> out) {
        if (deadlines.remove(peer) != null) {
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

    void tick(long steadyMillis, Effects<RoutingEffect> out) {
        while (dueAtMillis() <= steadyMillis) {
            failed(deadlines.keySet().iterator().next(), steadyMillis, out);
        }
    }

    long dueAtMillis() {
        return deadlines.isEmpty()
                ? Long.MAX_VALUE
                : deadlines.values().iterator().next();
    }
}
