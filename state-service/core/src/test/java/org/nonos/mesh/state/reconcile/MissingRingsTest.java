package org.nonos.mesh.state.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.export.RingMembers;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;

/** Receipts outlive the trust layer's memory of their ring. */
class MissingRingsTest {
    private static final int GET_RING = 12;
    private static final int RECEIPTS = 40;
    private static final int THIRTY_DAYS = 43_200;
    private final SimulatedMesh mesh = new SimulatedMesh(1, 3);
    private final Node veteran = mesh.nodes.get(0);
    private final Node newcomer = mesh.nodes.get(1);

    @BeforeEach
    void storeReceiptsAndForgetTheirRing() {
        byte[] ring = new byte[RingMembers.MAX_BYTES];
        mesh.random.nextBytes(ring);
        mesh.nodes.forEach(node -> node.receipts.ring = Optional.of(ring));
        for (int i = 0; i < RECEIPTS; i++) {
            Bytes32 slot = Hashes.sha256(new byte[i]);
            veteran.step(new StateInput.ImportReceipt(
                    FakeReceipts.inSlot(slot, slot, 1_000, 1_000 + THIRTY_DAYS).encoded(), _ -> true));
        }
        mesh.nodes.forEach(node -> node.receipts.knowsRings = false);
    }

    private void meetAfter(int cycles) {
        mesh.nodes.forEach(node -> node.setClockAhead(cycles * 60_000L));
        veteran.restart();
        mesh.link(veteran, newcomer);
        mesh.run(300_000);
    }

    @Test
    void aNewNodeVerifiesThemOnTheThirtiethDayAndPassesThemOn() {
        meetAfter(THIRTY_DAYS - 15);
        assertThat(newcomer.roots().receipts()).isEqualTo(RECEIPTS);
        mesh.link(newcomer, mesh.nodes.getLast());
        mesh.run(300_000);
        assertThat(mesh.agree()).isTrue();
        mesh.run(420_000);
        assertThat(mesh.nodes).allMatch(node -> node.stored("ring").isEmpty());
    }

    @Test
    void aYoungRingIsLeftToTheTrustLayer() {
        meetAfter(1_400);
        assertThat(newcomer.receipts.checked).isPositive();
        assertThat(newcomer.requests(GET_RING)).isZero();
    }

    @Test
    void aPeerThatRefusesARingIsNotBlamed() {
        veteran.lastRequestType = GET_RING - 1;
        meetAfter(2_000);
        assertThat(newcomer.requests(GET_RING)).isEqualTo(1);
        assertThat(newcomer.seen).noneMatch(StateEffect.Observe.class::isInstance);
    }

    @Test
    void anEndlessRingIsCutOff() {
        veteran.liar = reply -> reply.length < 50_000
                ? reply
                : StreamCodec.encode(new StreamMessage.RingPart(
                        StreamCodec.requestOf(reply), new byte[StreamCodec.RING_PART_BYTES]));
        meetAfter(2_000);
        assertThat(newcomer.requests(GET_RING)).isEqualTo(3);
        assertThat(newcomer.observed("state-false-reply")).isEqualTo(1);
        assertThat(newcomer.stored("ring")).isEmpty();
    }
}
