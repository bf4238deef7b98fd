package org.nonos.mesh.gateway.zone.remote;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.protocol.onionservice.ServicePeriod;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneId;

/** The known nodes at their positions on the descriptor ring of period 0. Immutable. */
public final class ZoneRing {
    /** How many open mirrors are asked to store one zone, at most. */
    private static final int MAX_CANDIDATES = 32;

    private final NavigableMap<Bytes32, ZoneNode> directories = new TreeMap<>();
    private final NavigableMap<Bytes32, ZoneNode> openMirrors = new TreeMap<>();
    private final Set<NodeId> known = new HashSet<>();

    public ZoneRing(Realm realm, Collection<ZoneNode> nodes) {
        DescriptorRing ring = new DescriptorRing(realm.tag(), new ServicePeriod(0));
        for (ZoneNode node : nodes) {
            Bytes32 place = ring.place(node.id());
            known.add(node.id());
            if (node.directory()) {
                directories.put(place, node);
            }
            if (node.openMirror()) {
                openMirrors.put(place, node);
            }
        }
    }

    public List<NodeId> directories(ZoneId zone) {
        return nearest(directories, zone, DescriptorRing.DIRECTORIES, _ -> true);
    }

    /** Allows for nodes that see the mesh differently. */
    public boolean mayBeDirectory(NodeId node, ZoneId zone) {
        return nearest(directories, zone, 2 * DescriptorRing.DIRECTORIES, _ -> true)
                .contains(node);
    }

    /** In the order in which they are asked. Those known for less than a day come last. */
    public List<NodeId> openMirrors(ZoneId zone, long nowMillis) {
        return nearest(openMirrors, zone, MAX_CANDIDATES, node -> nowMillis - node.firstSeenMillis() >= Intervals.DAY);
    }

    public boolean knows(NodeId node) {
        return known.contains(node);
    }

    /** One preferred node of each network; others only where those are too few. */
    private static List<NodeId> nearest(
            NavigableMap<Bytes32, ZoneNode> ring, ZoneId zone, int count, Predicate<ZoneNode> preferred) {
        Bytes32 start = Hashes.domain("zone-ring", zone.toArray());
        List<NodeId> chosen = new ArrayList<>();
        List<NodeId> others = new ArrayList<>();
        Set<String> networks = new HashSet<>();
        for (Map<Bytes32, ZoneNode> arc : List.of(ring.tailMap(start), ring.headMap(start))) {
            for (ZoneNode node : arc.values()) {
                boolean first = preferred.test(node) && (node.network().isEmpty() || networks.add(node.network()));
                (first ? chosen : others).add(node.id());
                if (chosen.size() == count) {
                    return chosen;
                }
            }
        }
        chosen.addAll(others.subList(0, Math.min(others.size(), count - chosen.size())));
        return chosen;
    }
}
