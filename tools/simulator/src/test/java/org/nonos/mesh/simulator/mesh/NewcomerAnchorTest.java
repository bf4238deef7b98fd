package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.routing.CircuitDescription;
import org.nonos.mesh.routing.RoutingInput;

/** The one case in which a circuit among healthy nodes is unproven. */
@Tag("slow")
class NewcomerAnchorTest {
    private static final long CYCLE_MILLIS = 60_000;

    @Test
    void aCircuitToANewcomerIsUnprovenUntilItsFirstCycleHasEnded() {
        TappedMesh.run(30, 0, PlantedFault.NONE, mesh -> {
            mesh.time.passMillis(5 * CYCLE_MILLIS - mesh.time.nowMillis() % CYCLE_MILLIS + 5_000);
            SimulatedNode newcomer = mesh.population.join(Conduct.HONEST, true);
            mesh.time.passMillis(35_000);
            SimulatedNode origin = newcomer.links().values().iterator().next().to();

            assertThat(isProven(mesh, origin, newcomer)).isFalse();
            mesh.time.passMillis(20_000);
            assertThat(isProven(mesh, origin, newcomer)).isTrue();
        });
    }

    private static boolean isProven(TappedMesh mesh, SimulatedNode origin, SimulatedNode destination) {
        origin.program()
                .routing(new RoutingInput.AcquireSet(
                        _ -> true, List.of(destination.id()), 1, Set.of(), FareOrder.USUAL, CircuitPurpose.DIRECTORY));
        mesh.time.passMillis(10_000);
        long handle = mesh.takeCircuits(origin).getLast().handle();
        List<CircuitDescription> all = new ArrayList<>();
        origin.program().routing(new RoutingInput.Describe(view -> all.addAll(view.circuits())));
        mesh.time.passMillis(20);
        return all.stream()
                .filter(it -> it.handle() == handle)
                .findFirst()
                .orElseThrow()
                .proven();
    }
}
