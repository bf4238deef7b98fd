package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/** Links a storer with others that keep the same records. At radius 0 every link is such a one. */
final class NeighbourLinks {

    private static final int WANTED = 8;
    private static final long APART_MILLIS = 10_000;

    private final NodeId self;
    private final Nodes nodes;
    private final RelayDialler dialler;
    private final RandomGenerator random;

    private long notBeforeMillis = Long.MIN_VALUE;

    NeighbourLinks(NodeId self, Nodes nodes, RelayDialler dialler, RandomGenerator random) {
        this.self = self;
        this.nodes = nodes;
        this.dialler = dialler;
        this.random = random;
    }

    void tick(Storers storers, long steadyMillis, Effects<RoutingEffect> out) {
        if (storers.radius() == 0 || steadyMillis < notBeforeMillis) {
            return;
        }
        notBeforeMillis = steadyMillis + APART_MILLIS;
        long missing = WANTED
                - nodes.linked().stream()
                        .filter(node -> storers.areNeighbours(self, node.id()))
                        .count();
        if (missing > 0 && storers.areNeighbours(self, self)) {
            List<Relay> open = new ArrayList<>(nodes.all());
            open.removeIf(node -> node.linked() || !storers.areNeighbours(self, node.id()));
            Collections.shuffle(open, random);
            open.stream().limit(missing).forEach(node -> dialler.wanted(node.id(), steadyMillis, out));
        }
    }
}
