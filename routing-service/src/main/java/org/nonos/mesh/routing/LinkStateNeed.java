package org.nonos.mesh.routing;

import org.nonos.mesh.routing.path.RollUse;
import org.nonos.mesh.routing.topology.Nodes;

/** Whether anybody's paths still rest on this node's link-states. */
final class LinkStateNeed {

    /** With so many relays, a node that starts has read the roll and found its doors within the grace. */
    private static final int LONG_ROLL = 64;

    private static final long GRACE_MILLIS = 60_000;

    private final Nodes nodes;
    private long unservedSinceMillis = Long.MAX_VALUE;

    LinkStateNeed(Nodes nodes) {
        this.nodes = nodes;
    }

    boolean exists(RollUse use, RollSide roll, long steadyMillis) {
        boolean served = use == RollUse.FIRST && roll.hasOwnEntry();
        unservedSinceMillis = served ? Long.MAX_VALUE : Math.min(unservedSinceMillis, steadyMillis);
        boolean waits = (roll.isReadingFirst() || nodes.listedRelays() >= LONG_ROLL)
                && steadyMillis - unservedSinceMillis < GRACE_MILLIS;
        return !served && !waits;
    }
}
