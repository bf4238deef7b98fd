package org.nonos.mesh.protocol.topology;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * The nodes whose public address has proved their key to this node and to most others, with their networks. Keys are free and networks are not, so
 * tables and draws count networks. Empty in a small mesh, within one network, and at a node that dials no addresses.
 *
 * @param networks ascending by id; with this node if it is on the roll
 */
public record VerifiedNodes(Map<NodeId, String> networks) {
    public static final VerifiedNodes NONE = new VerifiedNodes(Map.of());

    public VerifiedNodes {
        networks = Collections.unmodifiableMap(new LinkedHashMap<>(new TreeMap<>(networks)));
    }

    public boolean isEmpty() {
        return networks.isEmpty();
    }

    public boolean contains(NodeId node) {
        return networks.containsKey(node);
    }

    /** Of these nodes, the first verified one of each network. A new list. */
    public List<NodeId> firstOfEachNetwork(Collection<NodeId> nodes) {
        Set<String> taken = new HashSet<>();
        List<NodeId> first = new ArrayList<>();
        for (NodeId node : nodes) {
            String network = networks.get(node);
            if (network != null && taken.add(network)) {
                first.add(node);
            }
        }
        return first;
    }

    /** One eligible node of each network, in an order that favours no network. A new list. */
    public List<NodeId> drawOnePerNetwork(Predicate<NodeId> eligible, RandomGenerator random) {
        List<NodeId> all = networks.keySet().stream().filter(eligible).collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(all, random);
        List<NodeId> drawn = firstOfEachNetwork(all);
        Collections.shuffle(drawn, random);
        return drawn;
    }
}
