package org.nonos.mesh.simulator.mesh;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Which hostile nodes can link with which honest ones: any with any, or, once they are limited, each of so many hostile nodes
 * with the one honest node that has invited it. What a walk over trust gives them follows from the number of these edges.
 */
final class AttackEdges {

    private final Map<SimulatedNode, SimulatedNode> hosts = new HashMap<>();
    private OptionalInt most = OptionalInt.empty();

    void limit(int count) {
        most = OptionalInt.of(count);
    }

    boolean allow(SimulatedNode one, SimulatedNode other) {
        return most.isEmpty()
                || one.isHonest() == other.isHonest()
                || hosts.get(one) == other
                || hosts.get(other) == one;
    }

    boolean findsHonestHost(SimulatedNode guest) {
        return most.isEmpty() || guest.isHonest() || !hosts.containsKey(guest) && hosts.size() < most.getAsInt();
    }

    void invited(SimulatedNode guest, SimulatedNode host) {
        if (!guest.isHonest() && host.isHonest()) {
            hosts.put(guest, host);
        }
    }
}
