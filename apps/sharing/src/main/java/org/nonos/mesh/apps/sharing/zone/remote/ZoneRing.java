package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.protocol.onionservice.NetworkRing;
import org.nonos.mesh.protocol.onionservice.ServicePeriod;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneId;

/** The known nodes on the {@link NetworkRing} of period 0. Immutable. */
public final class ZoneRing {
    /** How many open mirrors are asked to store one zone, at most. */
    private static final int MAX_CANDIDATES = 32;

    /** Routing's default for the size below which paths may be short. */
    private static final int SMALL_MESH_NODES = 24;

    private final NetworkRing directories;
    private final NetworkRing openMirrors;
    private final Map<NodeId, String> networks;
    private final Map<NodeId, Long> firstSeenMillis = new HashMap<>();

    public ZoneRing(Realm realm, Collection<ZoneNode> nodes) {
        this.networks = nodes.stream()
                .filter(ZoneNode::directory)
                .collect(Collectors.toMap(
                        ZoneNode::id,
                        it -> it.network().isEmpty() ? it.id().key().hex() : it.network()));
        this.directories = ringOf(realm, nodes.stream().filter(ZoneNode::directory));
        this.openMirrors = ringOf(realm, nodes.stream().filter(ZoneNode::openMirror));
        nodes.forEach(node -> firstSeenMillis.put(node.id(), node.firstSeenMillis()));
    }

    private static NetworkRing ringOf(Realm realm, Stream<ZoneNode> nodes) {
        return new NetworkRing(
                new DescriptorRing(realm.tag(), new ServicePeriod(0)),
                nodes.collect(Collectors.toMap(ZoneNode::id, ZoneNode::network)));
    }

    public List<NodeId> directories(ZoneId zone) {
        return directories.nearest(place(zone), DescriptorRing.DIRECTORIES);
    }

    /** Allows for nodes that see the mesh differently. */
    public boolean mayBeDirectory(NodeId node, ZoneId zone) {
        return directories.nearest(place(zone), 2 * DescriptorRing.DIRECTORIES).contains(node);
    }

    /** In the order in which they are asked. Those known for less than a day come last. */
    public List<NodeId> openMirrors(ZoneId zone, long nowMillis) {
        return openMirrors.nearest(place(zone), firstSeenMillis.size()).stream()
                .sorted(Comparator.comparing(
                        node -> nowMillis - firstSeenMillis.getOrDefault(node, nowMillis) < Intervals.DAY))
                .limit(MAX_CANDIDATES)
                .toList();
    }

    /** In a small mesh, nodes link with most others and circuits may have a single hop. */
    public boolean isSmall() {
        return firstSeenMillis.size() < SMALL_MESH_NODES;
    }

    /** Of all directories; one that lies in no network counts as its own. */
    public Map<NodeId, String> networks() {
        return Collections.unmodifiableMap(networks);
    }

    public boolean knows(NodeId node) {
        return firstSeenMillis.containsKey(node);
    }

    private static Bytes32 place(ZoneId zone) {
        return Hashes.domain("zone-ring", zone.toArray());
    }
}
