package org.nonos.mesh.routing.topology;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.protocol.topology.ZoneRoles;

/**
 * Lists zone directories and open mirrors, this node included. All nodes must find the same directories in the same networks, so
 * neither trust nor this node's own links have a part in that.
 */
public final class ZoneNodes {
    private static final int ENOUGH_LISTED = 3;

    private ZoneNodes() {}

    /** Ascending by id; only verified nodes once there are enough of those. */
    public static List<ZoneNode> list(Nodes nodes, FirstSeen seen, boolean smallMesh, long nowMillis) {
        boolean verifiedOnly = !smallMesh
                && !nodes.hasFewRelays()
                && nodes.checksAreComplete()
                && nodes.all().stream()
                                .filter(node ->
                                        node.isVerified() && node.zoneRoles().directory())
                                .count()
                        >= DescriptorRing.DIRECTORIES;
        List<Relay> all = Stream.concat(nodes.all().stream(), Stream.of(nodes.own()))
                .filter(node -> node.isVerified() || !verifiedOnly)
                .sorted(Comparator.comparing(Relay::id))
                .toList();
        Set<NodeId> directories =
                directories(all.stream().filter(Relay::isPresent).toList(), smallMesh);
        List<ZoneNode> found = new ArrayList<>();
        for (Relay node : all) {
            ZoneRoles roles = new ZoneRoles(
                    directories.contains(node.id()), node.zoneRoles().openMirror());
            if (!roles.equals(ZoneRoles.NONE)) {
                found.add(new ZoneNode(
                        node.id(), network(node, roles), roles, nowMillis - seen.ageMillis(node.id(), nowMillis)));
            }
        }
        return found;
    }

    /** In a large mesh a newcomer has the whole roll long before it has all records. */
    private static Set<NodeId> directories(List<Relay> all, boolean smallMesh) {
        Set<NodeId> chosen = new HashSet<>();
        if (!smallMesh) {
            all.stream()
                    .filter(node -> node.line != null && node.line.zoneRoles().directory())
                    .forEach(node -> chosen.add(node.id()));
        }
        // A node without an entry may be a laptop, and heads would move whenever it sleeps or wakes.
        int wanted = chosen.isEmpty() ? all.size() : chosen.size() < ENOUGH_LISTED ? DescriptorRing.DIRECTORIES : 0;
        for (Relay node : all) {
            if (chosen.size() < wanted && node.zoneRoles().directory()) {
                chosen.add(node.id());
            }
        }
        return chosen;
    }

    /** Only a line's address is the same for everybody. */
    private static String network(Relay node, ZoneRoles roles) {
        Optional<Subnet> subnet = node.isListed()
                ? Optional.ofNullable(node.lineSubnet)
                : node.subnet().filter(_ -> !roles.directory());
        return subnet.map(Subnet::prefix).orElse("");
    }
}
