package org.nonos.mesh.routing.path;

import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Presence;

/** What the roll is to a node's paths. */
public enum RollUse {
    /** The mesh is small, or the roll short or not yet read. */
    NONE,
    /** The mesh is so near to large that others may count it so, and sign no link-states. */
    FALLBACK,
    /** Edges serve only where the roll gives no path. */
    FIRST;

    private static final int LEAST_RELAYS = Presence.ENOUGH_RELAYS;

    public static RollUse of(Nodes nodes, PathPolicy policy) {
        int known = nodes.hops() + 1;
        if (!nodes.rollServesOthers()
                || 4 * known < 3 * policy.smallMeshNodes()
                || 2 * nodes.listedRelays() < LEAST_RELAYS) {
            return NONE;
        }
        return nodes.rollServes()
                        && !nodes.hasFewRelays()
                        && known >= policy.smallMeshNodes()
                        && nodes.listedRelays() >= LEAST_RELAYS
                ? FIRST
                : FALLBACK;
    }
}
