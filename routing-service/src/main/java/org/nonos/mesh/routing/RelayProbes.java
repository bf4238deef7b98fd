package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/**
 * After a relay of a short roll has failed to answer, dials two others. Where most have gone, that goes on until all are tried, so
 * that a node with links enough also notices that its mesh has shrunk. A node that is slow itself probes nothing, because each
 * probe that failed for that reason would cause two more.
 */
record RelayProbes(Nodes nodes, RelayDialler dialler, BuildPace pace, RandomGenerator random) {
    private static final int MAX_RELAYS = 64;
    private static final int DIALS_PER_FAILURE = 2;

    void dialFailed(NodeId peer, long steadyMillis, Effects<RoutingEffect> out) {
        if (!nodes.dialFailed(peer)
                || nodes.listedRelays() > MAX_RELAYS
                || nodes.hasFewRelays()
                || pace.isSlowItself(steadyMillis)) {
            return;
        }
        List<Relay> untried = new ArrayList<>(nodes.all());
        untried.removeIf(node -> !node.isListedRelay() || node.linked() || node.isUnanswering());
        Collections.shuffle(untried, random);
        untried.stream().limit(DIALS_PER_FAILURE).forEach(node -> {
            out.add(new RoutingEffect.ExpectBriefLink(node.id()));
            dialler.wanted(node.id(), steadyMillis, out);
        });
    }
}
