package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.path.FairRates;
import org.nonos.mesh.routing.path.Path;

/** Legs from node 0 to the mirror 1 that are asked for one by one. */
class TransferLegsTest {

    private static List<Path> legs(MiniMesh mesh, long transfer) {
        mesh.forgetSeen();
        for (int leg = 0; leg < 3; leg++) {
            mesh.give(
                    0,
                    new RoutingInput.AcquireSet(
                            MiniMesh.asker(leg),
                            List.of(MiniMesh.id(1)),
                            1,
                            Set.of(),
                            FareOrder.USUAL,
                            CircuitPurpose.MIRROR,
                            "",
                            Optional.empty(),
                            new TransferLeg(transfer, leg)));
        }
        mesh.pass(500);
        return mesh.lentSets(0).stream()
                .map(set -> set.legs().getFirst().path())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 1", "3, 2, 1", "4, 3, 2", "5, 3, 3", "12, 3, 3"})
    void eachLegHasALinkOfItsOwnAndAllHopsAsFarAsTheMeshAllows(int size, int hops, int links) {
        MiniMesh mesh = new MiniMesh(size, 1);

        List<Path> legs = legs(mesh, 1);

        assertThat(legs).hasSize(3).allMatch(it -> it.hops().size() == hops);
        assertThat(legs.stream().map(it -> it.hops().getFirst()).distinct()).hasSize(links);
        assertThat(legs(mesh, 2).getFirst().hops())
                .as("another transfer begins at the usual guard")
                .startsWith(legs.getFirst().hops().getFirst());
    }

    @Test
    @Tag("slow")
    void amongFewRelaysOfUnequalSpeedTheLegsCarryAsMuchAsTheBestDisjointPaths() {
        int[] megabits = {10, 32, 32, 10, 5, 2};
        for (int seed = 1; seed <= 10; seed++) {
            MiniMesh mesh = new MiniMesh(megabits.length, seed);
            Map<NodeId, Double> uplinks = new HashMap<>();
            for (int peer = 0; peer < megabits.length; peer++) {
                uplinks.put(MiniMesh.id(peer), (double) megabits[peer]);
                for (int node = 0; node < megabits.length; node++) {
                    mesh.give(node, new RoutingInput.LinkProbed(MiniMesh.id(peer), megabits[peer] * 125_000L, 0));
                }
            }
            mesh.pass(15_000);

            for (int transfer = 1; transfer <= 5; transfer++) {
                // The best disjoint paths carry 10 and 2.
                assertThat(FairRates.total(legs(mesh, transfer), uplinks))
                        .as("seed " + seed)
                        .isGreaterThan(11.9);
            }
        }
    }
}
