package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.path.BlockingGuards;
import org.nonos.mesh.routing.path.GuardPolicy;
import org.nonos.mesh.routing.path.Guards;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.PathPolicy;
import org.nonos.mesh.routing.path.Suspects;
import org.nonos.mesh.routing.path.Weights;
import org.nonos.mesh.routing.topology.FirstSeen;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.TopologyTable;

class RelayEvidenceTest {

    private final Nodes nodes = new Nodes(MiniMesh.id(0), 8);
    private final Weights weights = new Weights(PathPolicy.DEFAULT, nodes, new TopologyTable(8));
    private final Guards guards =
            new Guards(GuardPolicy.DEFAULT, PathPolicy.DEFAULT, nodes, new FirstSeen(8), weights, new Random(1));
    private final RelayEvidence evidence =
            new RelayEvidence(nodes, weights, guards, new BlockingGuards(guards), new Suspects());

    @Test
    void aCircuitThatHasWorkedCountsOnceForEachRelayAndIsToldToNobody() {
        List<NodeId> hops = List.of(MiniMesh.id(1), MiniMesh.id(2), MiniMesh.id(3));
        hops.forEach(hop -> nodes.record(hop, new byte[32], List.of()));
        OriginCircuit circuit =
                new OriginCircuit(1, new Path(hops, false, "3 hops"), List.of(), CircuitFare.FREE, false, 0, 0);
        List<RoutingEffect> told = new ArrayList<>();

        for (int use = 0; use < 2; use++) {
            evidence.released(
                    circuit,
                    new RoutingInput.Release(1, CircuitOutcome.WORKED, Optional.empty()),
                    Clocks.at(0),
                    told::add);
        }

        assertThat(nodes.all())
                .filteredOn(node -> node.circuitsHeld() == 1)
                .extracting(Relay::id)
                .hasSameElementsAs(hops.subList(0, 2));
        assertThat(told).isEmpty();
    }

    @Test
    void onlyADestinationIsExcusedForBeingOutOfService() {
        List<NodeId> hops = List.of(MiniMesh.id(1), MiniMesh.id(2), MiniMesh.id(3));
        Path path = new Path(hops, false, "3 hops");
        List<RoutingEffect> told = new ArrayList<>();

        evidence.failed(path, CircuitPurpose.GENERAL, hops.get(2), false, true, false, Clocks.at(0), told::add);
        assertThat(told).isEmpty();

        evidence.failed(path, CircuitPurpose.GENERAL, hops.get(1), false, true, false, Clocks.at(0), told::add);
        evidence.failed(path, CircuitPurpose.GENERAL, hops.get(2), false, false, false, Clocks.at(0), told::add);
        assertThat(told).map(it -> ((RoutingEffect.Observe) it).subject()).isEqualTo(hops.subList(1, 3));
    }
}
