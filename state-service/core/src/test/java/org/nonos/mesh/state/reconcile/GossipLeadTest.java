package org.nonos.mesh.state.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** One node makes 50 receipts a second, and the test plays a gossip in which they overtake each other. */
class GossipLeadTest {
    private final SimulatedMesh mesh = new SimulatedMesh(1, 2);
    private final Node sender = mesh.nodes.getFirst();
    private final Node receiver = mesh.nodes.getLast();
    private int made;

    @BeforeEach
    void link() {
        mesh.gossip = false;
        mesh.linkAll();
    }

    @Test
    void aStreamThatGossipCarriesIsReconciledAtMostEveryTenSeconds() {
        stream(40, 1);

        assertThat(reconciliations()).isBetween(2L, 1 + 40_000 / GossipLead.FIRST_PAUSE_MILLIS);
    }

    @Test
    void aStreamOfWhichGossipDropsMostIsReconciledWithoutThePause() {
        stream(40, 5);

        assertThat(reconciliations()).isGreaterThan(10);
    }

    @Test
    void whatGossipDroppedComesSoonAfterTheStreamHasEnded() {
        stream(4, 1);
        make();

        mesh.run(3_400);

        assertThat(receiver.roots().receipts()).isEqualTo(made);
    }

    private void stream(int seconds, int gossipedOneIn) {
        for (int tick = 0; tick < 5 * seconds; tick++) {
            for (int i = 0; i < 10; i++) {
                byte[] encoded = make().encoded();
                if (i % gossipedOneIn == 0) {
                    mesh.time.afterMillis(
                            mesh.random.nextInt(700),
                            () -> receiver.step(new StateInput.Gossiped(
                                    GossipKind.RECEIPT, encoded, Optional.of(sender.id()), true)));
                }
            }
            mesh.run(200);
        }
    }

    private ReceiptFacts make() {
        Bytes32 capsule =
                Bytes32.of(new ByteWriter().u32(made++).bytes(new byte[28]).toArray());
        ReceiptFacts receipt = FakeReceipts.published(sender.id(), capsule, 1_000, 1_010);
        sender.step(new StateInput.ReceiptIssued(receipt));
        return receipt;
    }

    private long reconciliations() {
        return receiver.seen.stream()
                .filter(new StateEffect.Counted(StateEffect.Happening.RECONCILED, 1)::equals)
                .count();
    }
}
