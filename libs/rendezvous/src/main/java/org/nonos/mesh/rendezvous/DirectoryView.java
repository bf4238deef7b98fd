package org.nonos.mesh.rendezvous;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    int size() {
        return others.size() + 1;
    }

    /** This node may be one. Remembered by the key, which serves one period, as finding them hashes every node. */
    List<NodeId> directories(NodeId blindedKey, ServicePeriod period) {
        return placed.computeIfAbsent(blindedKey, key -> new DescriptorRing(realmTag, period).directories(key, all()));
    }
}
