package org.nonos.mesh.routing;

import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.topology.TopologyTable;

/**
 * Knows the destinations that answer behind the queue of a slow uplink. Their handshakes get the longest timeout, and a transfer gets one
 * leg to each, because every repeated or further handshake would lengthen that queue by half a second.
 */
final class SlowDestinations {

    private static final int MAX_DESTINATIONS = 256;
    private static final long MEMORY_MILLIS = 60_000;
    private static final long SLOW_BYTES_PER_SECOND = 32_000;

    private final TopologyTable topology;
    private final Map<NodeId, Long> silentAtMillis = new BoundedMap<>(MAX_DESTINATIONS);

    SlowDestinations(TopologyTable topology) {
        this.topology = topology;
    }

    /** Notes that the destination has not answered in time, although the hop before it had. */
    void wasSilent(NodeId destination, long steadyMillis) {
        silentAtMillis.put(destination, steadyMillis);
    }

    /** Notes that the destination has answered quickly. */
    void wasQuick(NodeId destination) {
        silentAtMillis.remove(destination);
    }

    boolean contains(NodeId destination, Clocks clocks) {
        return silentAtMillis.getOrDefault(destination, Long.MIN_VALUE) > clocks.steadyMillis() - MEMORY_MILLIS
                || isProbedAsSlow(destination, clocks);
    }

    boolean isProbedAsSlow(NodeId destination, Clocks clocks) {
        long rate = topology.probedBytesPerSecond(destination, clocks.wallMillis());
        return rate > 0 && rate < SLOW_BYTES_PER_SECOND;
    }
}
