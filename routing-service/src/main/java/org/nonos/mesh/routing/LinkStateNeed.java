package org.nonos.mesh.routing;

import org.nonos.mesh.routing.path.RollUse;
import org.nonos.mesh.routing.topology.Nodes;

/** Whether anybody's paths still rest on this node's link-states. */
final class LinkStateNeed {

    /** A node that knows no roll may be back within this time. */
    private static final long WAIT_MILLIS = 8 * 86_400_000L;
    /** From here on link-states cost more than a mesh can pay for such nodes. */
    private static final int TOO_MANY_NODES = 1_000;

    private final Nodes nodes;
    private long untilMillis = Long.MIN_VALUE;

    LinkStateNeed(Nodes nodes) {
        this.nodes = nodes;
    }

    /** @param onRoll whether this node has a line or a door list */
    boolean exists(RollUse use, boolean onRoll, long steadyMillis) {
        if (!nodes.allDial()) {
            untilMillis = steadyMillis + WAIT_MILLIS;
        }
        return use != RollUse.FIRST || !onRoll || steadyMillis < untilMillis && nodes.hops() + 1 < TOO_MANY_NODES;
    }
}
