package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.protocol.fee.FareOrder;

/** Node 0 of nine has a circuit to node 8, whose middle hop says that it will stop. */
class StoppingHopTest {

    private final MiniMesh mesh = new MiniMesh(9, 1);

    @Test
    void theCircuitIsNotLentAgainAndNewOnesAvoidTheHopWithoutBlamingIt() {
        LentCircuit draining = acquire();

        mesh.give(0, new RoutingInput.CircuitDraining(draining.handle(), 1));
        assertThat(mesh.destroyed()).isEmpty();
        mesh.give(0, new RoutingInput.Release(draining.handle(), CircuitOutcome.WORKED));

        assertThat(mesh.destroyed()).containsExactly(draining.handle());
        for (int i = 0; i < 20; i++) {
            assertThat(acquire().path().relays())
                    .doesNotContain(draining.path().hops().get(1));
        }
        assertThat(mesh.effects(0, RoutingEffect.Observe.class)).isEmpty();
    }

    private LentCircuit acquire() {
        mesh.give(
                0,
                new RoutingInput.AcquireSet(MiniMesh.asker(1), List.of(MiniMesh.id(8)), 1, Set.of(), FareOrder.USUAL));
        return mesh.lentSets(0).getLast().legs().getFirst();
    }
}
