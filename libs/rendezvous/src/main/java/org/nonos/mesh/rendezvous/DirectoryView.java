package org.nonos.mesh.rendezvous;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.protocol.onionservice.ServicePeriod;

/** The nodes that a core knows, and which of them are the directories of a descriptor. */
final class DirectoryView {

    /** Two periods for each of many services. */
    private static final int MAX_PLACED = 256;

    private final NodeId self;
    private final byte[] realmTag;
    private final Map<NodeId, List<NodeId>> placed = new BoundedMap<>(MAX_PLACED);
    private List<NodeId> others = List.of();
    private Set<NodeId> nonRelays = Set.of();

    DirectoryView(NodeId self, byte[] realmTag) {
        this.self = self;
        this.realmTag = realmTag;
    }

    void know(List<NodeId> present) {
        if (!present.equals(others)) {
            others = List.copyOf(present);
            placed.clear();
        }
    }

    /** A new list, with this node in it: a choice that always left it out would point at it. */
    List<NodeId> all() {
        List<NodeId> all = new ArrayList<>(others);
        all.add(self);
        return all;
    }

    void knowNonRelays(Set<NodeId> present) {
        nonRelays = Set.copyOf(present);
    }

    /** Leaves out the non-relays, then those tried, then those that introduce: each group unless nobody would be left. */
    List<NodeId> rendezvousCandidates(List<NodeId> tried, List<NodeId> introducing) {
        List<NodeId> candidates = all();
        for (Collection<NodeId> unwanted : List.of(nonRelays, tried, introducing)) {
            if (!unwanted.containsAll(candidates)) {
                candidates.removeAll(unwanted);
            }
        }
        return candidates;
    }

    int size() {
        return others.size() + 1;
    }

    /**
     * The directories, followed by as many substitutes; this node may be one. Remembered by the key, which serves one period, as
     * finding them hashes every node.
     */
    List<NodeId> directories(NodeId blindedKey, ServicePeriod period) {
        return placed.computeIfAbsent(
                blindedKey,
                key -> new DescriptorRing(realmTag, period).nearest(key, all(), 2 * DescriptorRing.DIRECTORIES));
    }
}
