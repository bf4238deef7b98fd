package org.nonos.mesh.simulator.mesh;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/** Says from the true links what the rule for short paths demands. It asks no node what that node believes. */
final class PathOracle {

    /** A full path has two or three relays. */
    static final int FULL_HOPS = 3;

    private static final int MAX_HOPS = 4;

    /** Among this many nodes a full path counts as known even if no circuit has taken it. */
    private static final int SURVEYED_FROM_NODES = 5;

    private static final int MAX_NODES_FULLY_LINKED = 7;

    private record Pair(SimulatedNode from, SimulatedNode to) {}

    private final List<SimulatedNode> nodes;
    private final boolean closed;
    private final Set<Pair> everLinked = new HashSet<>();
    private final Set<Pair> knownFullPaths = new HashSet<>();

    PathOracle(List<SimulatedNode> nodes, boolean closed) {
        this.nodes = nodes;
        this.closed = closed;
    }

    void linked(SimulatedNode one, SimulatedNode other) {
        everLinked.add(new Pair(one, other));
        everLinked.add(new Pair(other, one));
    }

    /** Notes the full paths of a mesh that has settled. */
    void survey() {
        if (nodes.size() >= SURVEYED_FROM_NODES) {
            nodes.forEach(from -> nodes.stream()
                    .filter(to -> hasFullPath(from, to))
                    .forEach(to -> knownFullPaths.add(new Pair(from, to))));
        }
    }

    void usedFullPath(SimulatedNode from, SimulatedNode to) {
        knownFullPaths.add(new Pair(from, to));
    }

    /** Returns the groups of running nodes that links join, or that could restore such links by dialling a former peer. */
    List<List<SimulatedNode>> parts() {
        List<List<SimulatedNode>> parts = new ArrayList<>();
        List<SimulatedNode> left =
                new ArrayList<>(nodes.stream().filter(SimulatedNode::isAlive).toList());
        while (!left.isEmpty()) {
            List<SimulatedNode> part = new ArrayList<>(List.of(left.removeFirst()));
            for (int i = 0; i < part.size(); i++) {
                SimulatedNode member = part.get(i);
                left.stream().filter(it -> canLink(member, it)).forEach(part::add);
                left.removeAll(part);
            }
            parts.add(part);
        }
        return parts;
    }

    private boolean canLink(SimulatedNode one, SimulatedNode other) {
        return isLinked(one, other)
                || (one.reaches(other) && wasLinked(one, other) && (one.isOpenTo(other) || other.isOpenTo(one)));
    }

    private static boolean isLinked(SimulatedNode one, SimulatedNode other) {
        return one.isLinked(other.id()) && other.isLinked(one.id()) && one.reaches(other);
    }

    private boolean wasLinked(SimulatedNode one, SimulatedNode other) {
        return everLinked.contains(new Pair(one, other));
    }

    /** Each node of such a mesh wants a link with all others, and has punches enough for them within a minute. */
    boolean mustBeLinked(List<SimulatedNode> part, SimulatedNode one, SimulatedNode other) {
        return nodes.size() <= MAX_NODES_FULLY_LINKED
                && wasLinked(one, other)
                && (one.isOpenTo(other)
                        || other.isOpenTo(one)
                        || part.stream().anyMatch(it -> it.router().isEmpty()));
    }

    boolean hasFullPath(SimulatedNode from, SimulatedNode to) {
        return from != to && continues(new ArrayDeque<>(List.of(from)), to, PathOracle::isLinked);
    }

    private boolean continues(
            Deque<SimulatedNode> path, SimulatedNode to, BiPredicate<SimulatedNode, SimulatedNode> edge) {
        if (path.size() >= FULL_HOPS && edge.test(path.getLast(), to)) {
            return true;
        }
        for (SimulatedNode next : path.size() < MAX_HOPS ? nodes : List.<SimulatedNode>of()) {
            if (next != to && !path.contains(next) && edge.test(path.getLast(), next)) {
                path.addLast(next);
                if (continues(path, to, edge)) {
                    return true;
                }
                path.removeLast();
            }
        }
        return false;
    }

    /** Returns whether the node has never had a full path, as in a family's mesh, so that it does all its work over what it has. */
    boolean neverHadFullPath(SimulatedNode from) {
        return nodes.stream()
                .noneMatch(to -> to != from && continues(new ArrayDeque<>(List.of(from)), to, this::wasLinked));
    }

    boolean mustFetchAnonymously(SimulatedNode from, SimulatedNode to) {
        return closed || neverHadFullPath(from) || hasFullPath(from, to);
    }

    /** A visit needs full paths to points that its two ends choose at random, so the oracle demands it only where all such paths exist. */
    boolean mustVisit(List<SimulatedNode> part, SimulatedNode visitor, SimulatedNode host) {
        return (neverHadFullPath(visitor) && neverHadFullPath(host))
                || (part.size() >= SURVEYED_FROM_NODES
                        && part.stream()
                                .allMatch(to -> (to == visitor || hasFullPath(visitor, to))
                                        && (to == host || hasFullPath(host, to))));
    }

    /** @param hidden says whether the work is that of a hidden service, which a closed mesh does not exempt */
    boolean forbidsShortPath(SimulatedNode from, SimulatedNode to, boolean hidden) {
        return (hidden || !closed) && knownFullPaths.contains(new Pair(from, to));
    }
}
