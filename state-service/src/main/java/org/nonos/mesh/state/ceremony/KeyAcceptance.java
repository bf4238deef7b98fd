package org.nonos.mesh.state.ceremony;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * When the key of a ceremony counts for a node. One honest contributor in each phase is enough for a key to be good, so a
 * node accepts it where it was one itself in both, or where, in each, it or a peer that it trusts was one.
 */
public final class KeyAcceptance {

    private KeyAcceptance() {}

    /** @param askTrusted the peers that the node trusts; asked at most once, and only where the answer turns on them */
    public static boolean accepts(CeremonyTally standing, Plan plan, NodeId self, Supplier<Set<NodeId>> askTrusted) {
        if (standing.state() != CeremonyTally.State.COMPLETE) {
            return false;
        }
        if (standing.contributedToBothPhases(Set.of(self), plan)) {
            return true;
        }
        Set<NodeId> relied = new HashSet<>(askTrusted.get());
        relied.add(self);
        return standing.contributedToBothPhases(relied, plan);
    }
}
