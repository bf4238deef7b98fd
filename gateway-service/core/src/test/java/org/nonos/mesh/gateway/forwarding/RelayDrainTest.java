package org.nonos.mesh.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.onion.cell.RelayPayload;
import org.nonos.mesh.onion.circuit.CircuitEnd;

/** Node 0 has a circuit over nodes 1 and 2 to node 3. */
class RelayDrainTest {

    private static final long QUIET_MILLIS = 2_000;

    private final TestPlanes planes = new TestPlanes(4);

    RelayDrainTest() {
        planes.build(1, 1, 2, 3);
    }

    private void stop(int node) {
        planes.put(node, new ForwardingInput.Drain());
        planes.run();
    }

    private boolean holdsUp(int node) {
        return planes.plane(node).isRelaying("onion-service", QUIET_MILLIS);
    }

    @Test
    void anUnusedCircuitIsClosedWithinOneRoundTrip() {
        assertThat(holdsUp(2)).isTrue();

        stop(2);

        assertThat(planes.plane(2).relayedCircuits()).isZero();
        assertThat(planes.of(0, ForwardingEffect.CircuitClosed.class))
                .containsExactly(new ForwardingEffect.CircuitClosed(1, CircuitEnd.DESTROYED_SHUTTING_DOWN, 1));
    }

    @Test
    void streamsAreToldAndGoOnUntilTheyEnd() {
        planes.openStream(7, 1);
        stop(2);
        planes.openStream(8, 1);
        planes.put(0, new ForwardingInput.StreamSend(7, new byte[] {1}));
        planes.pass(1_500);

        assertThat(planes.of(0, ForwardingEffect.CircuitDraining.class))
                .containsExactly(new ForwardingEffect.CircuitDraining(1, 1));
        assertThat(planes.of(0, ForwardingEffect.StreamDraining.class))
                .extracting(ForwardingEffect.StreamDraining::stream)
                .containsExactly(7L, 8L);
        assertThat(planes.of(3, ForwardingEffect.StreamData.class)).hasSize(1);
        assertThat(holdsUp(2)).isTrue();

        planes.put(0, new ForwardingInput.StreamFinish(7, EndReason.FAILED));
        planes.put(0, new ForwardingInput.StreamFinish(8, EndReason.FAILED));
        planes.pass(1_250);

        assertThat(planes.plane(2).relayedCircuits()).isZero();
    }

    @Test
    void aSilentStreamHoldsTheStopUpForOneQuietPeriodFromTheNotice() {
        planes.openStream(7, 1);
        planes.pass(10_000);
        stop(2);

        planes.pass(QUIET_MILLIS - 250);
        assertThat(holdsUp(2)).isTrue();
        planes.pass(250);
        assertThat(holdsUp(2)).isFalse();
    }

    @Test
    void aLastHopWaitsOnlyForTheServiceThatJoinsOthers() {
        planes.openStream(7, 1);
        assertThat(holdsUp(3)).isFalse();

        planes.put(0, new ForwardingInput.OpenStream(8, 1, "onion-service"));
        planes.run();
        assertThat(holdsUp(3)).isTrue();
    }

    @Test
    void aStoppingNodeTakesNoNewCircuit() {
        stop(2);
        planes.buildHops(2, 1, 2);

        assertThat(planes.of(0, ForwardingEffect.CircuitClosed.class).getLast())
                .isEqualTo(new ForwardingEffect.CircuitClosed(2, CircuitEnd.EXTEND_FAILED_SHUTTING_DOWN, 1));
    }

    @Test
    void severalHopsMayStopAtOnce() {
        planes.openStream(7, 1);
        stop(2);
        stop(1);

        assertThat(planes.of(0, ForwardingEffect.CircuitDraining.class)).hasSize(2);
        assertThat(planes.of(0, ForwardingEffect.StreamDraining.class)).hasSize(1);
        assertThat(planes.plane(0).originCircuits()).isOne();
    }

    /** Release 0.6.0 stops reading at the first type of zero, and destroys the circuit for a type that it does not know. */
    @Test
    void theNoticeLooksLikeAnEmptyPayloadToOlderNodes() {
        byte[] cell = Cell.blank(1, CellCommand.RELAY);
        RelayPayload.write(cell, new RelayMessage.Drain());

        assertThat(cell[Cell.PAYLOAD_OFFSET]).isZero();
        assertThat(RelayPayload.read(cell).asOptional()).contains(List.of(new RelayMessage.Drain()));
    }
}
