package org.nonos.mesh.discovery;

import java.util.Map;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Remembers which of the forgotten nodes were absent, until their records expire. Peers that were never linked with such a node
 * still offer its record, and this node would otherwise pass the address on again.
 */
final class Departures {

    private record Departure(long lastSequence, long expiresAtMillis) {}

    private final Map<NodeId, Departure> departures;

    Departures(int maxNodes) {
        this.departures = new NewestMap<>(maxNodes);
    }

    /** Notes a node that leaves the table, if it is absent. */
    void note(KnownNode node) {
        NodeRecord record = node.record();
        if (record != null && node.isAbsent()) {
            long expiresAtMillis = record.stamp().expiresAtMillis(Long.MAX_VALUE);
            departures.put(node.id, new Departure(node.absentAfterSequence(), expiresAtMillis));
        }
    }

    /** Marks a node that enters the table as absent again, unless it has signed something since it left. */
    void restore(KnownNode node) {
        Departure departure = departures.remove(node.id);
        if (departure != null && node.sequence() <= departure.lastSequence()) {
            node.markAbsentAfter(departure.lastSequence());
        }
    }

    void removeExpired(long wallMillis) {
        departures.values().removeIf(departure -> departure.expiresAtMillis() <= wallMillis);
    }
}
