package org.nonos.mesh.discovery;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Tells whether a small mesh has changed lately, as this node sees it. While it has, records and summaries are sent often, because
 * a newer record is what keeps a node known to a peer that has lost their link. Afterwards they would only cost traffic.
 */
final class Settling {
    /** A peer forgets a node this long after their link has ended, unless a newer record reaches it. */
    static final long MILLIS = 300_000;

    /** Says for each known node whether it is linked. */
    private Map<NodeId, Boolean> seen = Map.of();

    private long changedAtMillis;

    /** Must be called after each step of the core, so that no change is missed. Guests do not count. */
    boolean goesOn(Collection<KnownNode> nodes, long steadyMillis) {
        Map<NodeId, Boolean> present = new HashMap<>();
        nodes.stream().filter(node -> !node.isGuest()).forEach(node -> present.put(node.id, node.isLinked()));
        if (!present.equals(seen)) {
            seen = present;
            changedAtMillis = steadyMillis;
        }
        // The record of a node without peers costs nothing.
        return seen.isEmpty() || steadyMillis - changedAtMillis < MILLIS;
    }
}
