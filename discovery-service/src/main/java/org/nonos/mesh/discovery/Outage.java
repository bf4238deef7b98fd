package org.nonos.mesh.discovery;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * A node that has lost all of its links is most likely the one that is away. For a quarter of an hour it dials its last peers
 * every few seconds, instead of backing off from each, so that connections find it linked soon after the network is back.
 */
final class Outage {

    private static final int PEERS = 8;
    private static final long RETRY_MILLIS = 10_000;
    private static final long LONGEST_MILLIS = 900_000;

    private final Set<NodeId> lastPeers = Collections.newSetFromMap(new BoundedMap<>(PEERS));
    private long nextMillis = Long.MAX_VALUE;
    private long endMillis;

    /** @param last whether no link is left */
    void lost(NodeId peer, boolean last, long nowMillis) {
        lastPeers.add(peer);
        if (last) {
            nextMillis = nowMillis + RETRY_MILLIS;
            endMillis = nowMillis + LONGEST_MILLIS;
        }
    }

    /** The others are tried once more. */
    void linked(long nowMillis) {
        endMillis = nowMillis;
    }

    List<NodeId> due(long nowMillis) {
        if (nowMillis < nextMillis) {
            return List.of();
        }
        nextMillis = nowMillis < endMillis ? nowMillis + RETRY_MILLIS : Long.MAX_VALUE;
        return List.copyOf(lastPeers);
    }

    long nextMillis() {
        return nextMillis;
    }
}
