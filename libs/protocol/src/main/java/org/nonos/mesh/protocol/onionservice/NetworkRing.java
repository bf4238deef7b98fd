package org.nonos.mesh.protocol.onionservice;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A ring whose positions belong to networks, so that generating keys brings nobody closer to a record. Within a network, nodes keep
 * their order on the {@link DescriptorRing}. Immutable.
 */
public final class NetworkRing {
    private final NavigableMap<Bytes32, NavigableMap<Bytes32, NodeId>> byNetwork = new TreeMap<>();

    /** @param networks a node whose network is empty has a position of its own */
    public NetworkRing(DescriptorRing ring, Map<NodeId, String> networks) {
        networks.forEach((node, network) -> {
            Bytes32 place = ring.place(node);
            byNetwork
                    .computeIfAbsent(network.isEmpty() ? place : ring.placeOfNetwork(network), _ -> new TreeMap<>())
                    .put(place, node);
        });
    }

    /** Clockwise, one node of each network; a second one only after all networks. */
    public List<NodeId> nearest(Bytes32 start, int count) {
        Queue<Iterator<NodeId>> turns = clockwise(byNetwork, start)
                .limit(count)
                .map(nodes -> clockwise(nodes, start).iterator())
                .collect(Collectors.toCollection(ArrayDeque::new));
        List<NodeId> nearest = new ArrayList<>();
        while (nearest.size() < count && !turns.isEmpty()) {
            Iterator<NodeId> network = turns.remove();
            nearest.add(network.next());
            if (network.hasNext()) {
                turns.add(network);
            }
        }
        return nearest;
    }

    private static <T> Stream<T> clockwise(NavigableMap<Bytes32, T> ring, Bytes32 start) {
        return Stream.concat(ring.tailMap(start).entrySet().stream(), ring.headMap(start).entrySet().stream())
                .map(Map.Entry::getValue);
    }
}
