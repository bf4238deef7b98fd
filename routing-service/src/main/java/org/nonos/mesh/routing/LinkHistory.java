package org.nonos.mesh.routing;

import java.util.Map;
import java.util.Objects;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.routing.topology.TopologyTable;

/**
 * The figures that link-states give for this node's links. Current ones would rise along the path of a transfer, which its holder
 * could then follow back to the reader; so the rate is the peak of the previous UTC day, and the round trip the lowest since then.
 */
final class LinkHistory {

    private static final long DAY_MILLIS = 86_400_000;
    private static final int MAX_PEERS = 1_024;

    private Map<NodeId, Best> today = new BoundedMap<>(MAX_PEERS);
    private Map<NodeId, Best> yesterday = Map.of();
    private final Map<NodeId, Long> probed = new BoundedMap<>(MAX_PEERS);
    private long day;

    /** Either figure is 0 where it was not measured. */
    private record Best(long rttMicros, long bytesPerSecond) {
        static final Best NONE = new Best(0, 0);

        Best and(Best other) {
            boolean lower = rttMicros == 0 || (other.rttMicros > 0 && other.rttMicros < rttMicros);
            return new Best(lower ? other.rttMicros : rttMicros, Math.max(bytesPerSecond, other.bytesPerSecond));
        }
    }

    void measured(RoutingInput.LinkQuality quality, long wallMillis) {
        turnTo(wallMillis);
        Best now = new Best(Math.clamp(quality.rttMicros(), 0, 0xffff_ffffL), quality.bytesPerSecond());
        today.put(quality.peer(), today.getOrDefault(quality.peer(), Best.NONE).and(now));
    }

    /** A probe's rate replaces the peak, and at once: it shows no transfer. Returns whether it is news. */
    boolean probed(NodeId peer, long bytesPerSecond) {
        long marked = bytesPerSecond | TopologyTable.PROBED_BITS;
        return bytesPerSecond > 0 && !Objects.equals(probed.put(peer, marked), marked);
    }

    LinkState.Edge edge(NodeId peer, long wallMillis) {
        turnTo(wallMillis);
        Best before = yesterday.getOrDefault(peer, Best.NONE);
        return new LinkState.Edge(
                peer,
                before.and(today.getOrDefault(peer, Best.NONE)).rttMicros(),
                probed.getOrDefault(peer, before.bytesPerSecond()));
    }

    private void turnTo(long wallMillis) {
        long now = wallMillis / DAY_MILLIS;
        if (now != day) {
            yesterday = now == day + 1 ? today : Map.of();
            today = new BoundedMap<>(MAX_PEERS);
            day = now;
        }
    }
}
