package org.nonos.mesh.routing.path;

import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Remembers the highest rate at which each relay has carried one of this node's circuits within the last day. The rates
 * would show paths, so they are neither stored nor published.
 */
final class CarriedRates {

    private static final int MAX_RELAYS = 1_024;
    private static final long KEEP_MILLIS = 86_400_000;

    /** Lighter traffic says nothing about a relay, and would only push useful entries out. */
    private static final long MIN_BYTES_PER_SECOND = 16_000;

    private record Peak(long bytesPerSecond, long atMillis) {}

    private final Map<NodeId, Peak> peaks = new BoundedMap<>(MAX_RELAYS);

    void add(NodeId relay, long bytesPerSecond, long nowMillis) {
        if (bytesPerSecond >= Math.max(MIN_BYTES_PER_SECOND, of(relay, nowMillis))) {
            peaks.put(relay, new Peak(bytesPerSecond, nowMillis));
        }
    }

    /** Returns the rate in bytes a second, or 0 if the relay has carried no transfer. */
    long of(NodeId relay, long nowMillis) {
        Peak peak = peaks.get(relay);
        return peak != null && Math.abs(nowMillis - peak.atMillis()) < KEEP_MILLIS ? peak.bytesPerSecond() : 0;
    }
}
