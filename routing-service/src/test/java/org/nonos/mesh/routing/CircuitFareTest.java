package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.fee.FeeStance;

/** Node 0 of nine wants circuits to node 8. */
class CircuitFareTest {

    private static final FareOrder ORDERED = new FareOrder(2, 1_000, 7);

    private final MiniMesh mesh = new MiniMesh(9, 1);

    @Test
    void ordinaryCircuitsPayWhatTrustSays() {
        allAsk(1);
        mesh.give(0, new RoutingInput.Stance(new FeeStance(1, 1)));

        assertThat(acquire(FareOrder.USUAL).fare()).isEqualTo(new CircuitFare(FareOrder.USUAL.at(1), "fare 1"));
    }

    @Test
    void anOrderGetsACircuitOfItsOwnThatNobodyInherits() {
        allAsk(1);
        mesh.give(0, new RoutingInput.Stance(new FeeStance(1, 0)));
        long idle = acquire(FareOrder.USUAL).handle();
        mesh.give(0, new RoutingInput.Release(idle, CircuitOutcome.WORKED));

        long paid = acquire(ORDERED).handle();
        mesh.give(0, new RoutingInput.Release(paid, CircuitOutcome.WORKED));

        assertThat(mesh.effects(0, RoutingEffect.OriginReady.class))
                .filteredOn(ready -> ready.fare().equals(ORDERED))
                .extracting(RoutingEffect.OriginReady::handle)
                .containsExactly(paid);
        assertThat(mesh.destroyed()).containsExactly(paid);
    }

    @Test
    void anOrderThatCannotBeMetGoesFreeAndSaysWhy() {
        allAsk(3);
        assertThat(acquire(ORDERED).fare().text()).isEqualTo("free: fees are switched off");

        mesh.give(0, new RoutingInput.Stance(new FeeStance(1, 0)));

        assertThat(acquire(ORDERED).fare())
                .isEqualTo(new CircuitFare(ORDERED.at(0), "free: fare 2 would leave you 0 relays of 8"));
    }

    @Test
    void bothHopsOfWhichOneKeptAFareAreAvoided() {
        LentCircuit cheated = acquire(FareOrder.USUAL);

        mesh.give(0, new RoutingInput.FareWithheld(cheated.handle(), 1));

        for (int i = 0; i < 10; i++) {
            assertThat(acquire(ORDERED).path().relays())
                    .doesNotContainAnyElementsOf(cheated.path().relays());
        }
    }

    private void allAsk(int fare) {
        for (int node = 1; node < 9; node++) {
            RoutingInput.RecordSeen seen = (RoutingInput.RecordSeen) mesh.record(node);
            mesh.give(
                    0,
                    new RoutingInput.RecordSeen(
                            seen.node(),
                            seen.onionKey(),
                            seen.endpoints(),
                            seen.capabilities() | Fares.capabilityBits(fare)));
        }
    }

    private LentCircuit acquire(FareOrder order) {
        mesh.give(0, new RoutingInput.AcquireSet(MiniMesh.asker(1), List.of(MiniMesh.id(8)), 1, Set.of(), order));
        return mesh.lentSets(0).getLast().legs().getFirst();
    }
}
