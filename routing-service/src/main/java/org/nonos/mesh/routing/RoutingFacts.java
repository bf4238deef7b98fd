package org.nonos.mesh.routing;

import java.util.List;
import org.nonos.mesh.routing.path.BlockingGuards.Blocker;

/**
 * How routing stands, in numbers.
 *
 * @param nodesKnown nodes that can be hops, ourselves included
 * @param reduced whether a circuit that stands hides less than it should
 * @param anonymity of the weakest circuit that stands, or what circuits would be like
 * @param hasFullPath whether a full path leads to any node
 * @param awaitsFullPath whether this node remembers a full path, and lets anonymous work wait for one
 * @param heldBack says why work waits for a full path and what would let it go on, or is empty
 * @param recentBuilds of the last builds, at most 20
 * @param recentFailures how many of these failed
 */
public record RoutingFacts(
        boolean lineUp,
        boolean onionKeyReady,
        int nodesKnown,
        int verifiedNetworks,
        int links,
        int edges,
        int circuitsReady,
        int circuitsBuilding,
        int circuitsLeased,
        int waiting,
        boolean reduced,
        String anonymity,
        boolean hasFullPath,
        boolean awaitsFullPath,
        String heldBack,
        int recentBuilds,
        int recentFailures,
        GuardFacts guards) {

    /**
     * @param usable guards that are linked and answer
     * @param worstCompletionPercent of the circuits through the worst guard, how many were completed; 100 until known
     * @param blockers the guards that block this node, while other guards work
     */
    public record GuardFacts(int kept, int usable, int worstCompletionPercent, List<Blocker> blockers) {
        static final GuardFacts NONE = new GuardFacts(0, 0, 100, List.of());
    }

    public static final RoutingFacts NONE = new RoutingFacts(
            false, false, 1, 0, 0, 0, 0, 0, 0, 0, false, "no circuit yet", false, false, "", 0, 0, GuardFacts.NONE);
}
