package org.nonos.mesh.routing.path;

import java.util.HashSet;
import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * What a path must keep clear of.
 *
 * @param avoid nodes that must not be relays
 * @param avoidFirst nodes that must not be the first hop
 * @param avoidMiddle nodes that must not be relays after the first hop
 * @param fare that the hop behind the guard should take; 0: any will do
 * @param secondHops if not empty, the only relays of the roll that may follow the guard
 */
public record PathConstraints(
        Set<NodeId> avoid, Set<NodeId> avoidFirst, Set<NodeId> avoidMiddle, int fare, Set<NodeId> secondHops) {

    static final PathConstraints NONE = avoiding(Set.of());

    public PathConstraints {
        avoid = Set.copyOf(avoid);
        avoidFirst = Set.copyOf(avoidFirst);
        avoidMiddle = Set.copyOf(avoidMiddle);
        secondHops = Set.copyOf(secondHops);
    }

    public static PathConstraints avoiding(Set<NodeId> avoid) {
        return new PathConstraints(avoid, Set.of(), Set.of(), 0, Set.of());
    }

    public PathConstraints paying(int other) {
        return new PathConstraints(avoid, avoidFirst, avoidMiddle, other, secondHops);
    }

    public PathConstraints avoidingToo(Set<NodeId> more) {
        Set<NodeId> all = new HashSet<>(avoid);
        all.addAll(more);
        return new PathConstraints(all, avoidFirst, avoidMiddle, fare, secondHops);
    }

    public PathConstraints startingApartFrom(Set<NodeId> firstHops) {
        return new PathConstraints(avoid, firstHops, avoidMiddle, fare, secondHops);
    }

    public PathConstraints sparing(Set<NodeId> middles) {
        Set<NodeId> all = new HashSet<>(avoidMiddle);
        all.addAll(middles);
        return new PathConstraints(avoid, avoidFirst, all, fare, secondHops);
    }

    PathConstraints withSecondHops(Set<NodeId> only) {
        return new PathConstraints(avoid, avoidFirst, avoidMiddle, fare, only);
    }

    boolean allowsSecondHop(NodeId node) {
        return secondHops.isEmpty() || secondHops.contains(node);
    }
}
