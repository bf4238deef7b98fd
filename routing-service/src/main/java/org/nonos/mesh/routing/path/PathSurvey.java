package org.nonos.mesh.routing.path;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.topology.Relay;

/**
 * Tells to which nodes three or four hops lead over edges at one moment. {@link PathDraw} finds the same paths, but this class draws
 * nothing. It works from both ends, because any node can sign dozens of edges, and trying each chain of them would take minutes.
 */
final class PathSurvey {
    /** A path's last two hops can rule out two first hops, so a third one is enough. */
    private static final int FIRSTS_KEPT = 3;

    private final PathChooser chooser;
    private final long nowMillis;
    private final Map<NodeId, List<Relay>> beside = new HashMap<>();

    /** Maps each relay that can be a second hop to some of the linked relays before it. */
    private final Map<NodeId, List<NodeId>> firstsBefore = new HashMap<>();

    PathSurvey(PathChooser chooser, long nowMillis) {
        this.chooser = chooser;
        this.nowMillis = nowMillis;
        chooser.nodes().linked().stream().filter(this::isRelay).forEach(first -> {
            for (Relay second : relaysBeside(first.id())) {
                List<NodeId> firsts = firstsBefore.computeIfAbsent(second.id(), _ -> new ArrayList<>());
                if (firsts.size() < FIRSTS_KEPT) {
                    firsts.add(first.id());
                }
            }
        });
    }

    boolean hasFullPath(NodeId last) {
        return !firstsBefore.isEmpty()
                && relaysBeside(last).stream()
                        .map(Relay::id)
                        .anyMatch(middle -> canBeSecond(middle, last, last) || canBeThird(middle, last));
    }

    private boolean canBeThird(NodeId third, NodeId last) {
        return relaysBeside(third).stream()
                .map(Relay::id)
                .anyMatch(second -> !second.equals(last) && canBeSecond(second, third, last));
    }

    private boolean canBeSecond(NodeId second, NodeId next, NodeId last) {
        List<NodeId> firsts = firstsBefore.get(second);
        return firsts != null && firsts.stream().anyMatch(first -> !first.equals(next) && !first.equals(last));
    }

    List<Relay> relaysBeside(NodeId node) {
        return beside.computeIfAbsent(
                node,
                _ -> chooser.topology().neighbours(node, nowMillis).stream()
                        .flatMap(id -> chooser.find(id).stream())
                        .filter(this::isRelay)
                        .toList());
    }

    private boolean isRelay(Relay node) {
        return node.hasOnionKey() && chooser.canRelay(node);
    }
}
