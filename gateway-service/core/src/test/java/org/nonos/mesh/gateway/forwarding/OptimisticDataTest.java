package org.nonos.mesh.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.cell.EndReason;

/** Nothing comes back from the last hop, so whatever reaches it has taken half a round trip. */
class OptimisticDataTest {

    private final TestPlanes planes = TestPlanes.withClearCells(4);

    OptimisticDataTest() {
        planes.build(1, 1, 2, 3);
        planes.blocked.add(planes.ids.get(3) + " " + planes.ids.get(2));
        planes.openStream(1, 1);
    }

    @Test
    void onlyTheSoleStreamOfACircuitSendsWithBegin() {
        planes.put(0, new ForwardingInput.StreamSend(1, new byte[] {7}));
        planes.openStream(2, 1);

        assertThat(planes.of(3, ForwardingEffect.StreamData.class)).hasSize(1);
        assertThat(planes.leave(0, 2)).isZero();
    }

    @Test
    void dataForAServiceThatIsNotThereLeavesTheCircuitOpen() {
        planes.put(3, new ForwardingInput.StreamFinish(planes.served(3), EndReason.NO_SERVICE));
        assertThat(planes.sendAll(0, 1, 0)).isPositive();
        planes.run();

        assertThat(planes.plane(3).relayedCircuits()).isOne();
    }
}
