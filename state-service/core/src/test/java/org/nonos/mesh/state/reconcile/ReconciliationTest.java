package org.nonos.mesh.state.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.receipt.ReceiptFacts;

class ReconciliationTest {

    private static final int GET_TREE = 1;
    private static final int GET_RECEIPTS = 3;
    private static final int GET_SKETCH = 10;
    private static final int GET_STARTING = 11;

    private final SimulatedMesh mesh = new SimulatedMesh(41, 2);
    private final Node one = mesh.nodes.getFirst();
    private final Node other = mesh.nodes.getLast();
    private final long cycle = SimulatedMesh.CYCLES.cycleAt(mesh.now());

    @BeforeEach
    void onlyByReconciliation() {
        mesh.gossip = false;
    }

    @Test
    @Tag("slow")
    void scatteredDifferencesAreFoundBySketchesInTwoRoundTrips() {
        give(0, 10_000, one, other);
        give(10_000, 10_500, one);
        give(11_000, 11_200, other);
        mesh.link(one, other);
        mesh.run(20_000);

        assertThat(mesh.agree()).isTrue();
        assertThat(one.roots().receipts()).isEqualTo(10_700);
        assertThat(other.requests(GET_SKETCH)).isEqualTo(2);
        assertThat(other.requests(GET_TREE)).isZero();
        assertThat(other.requests(GET_STARTING)).isEqualTo((500 + 15) / 16);
    }

    @Test
    @Tag("slow")
    void whereTooMuchDiffersForOneSketchItsPartsAreCompared() {
        give(0, 6_000, one, other);
        give(6_000, 16_000, one);
        mesh.link(one, other);
        mesh.run(90_000);

        assertThat(mesh.agree()).isTrue();
        assertThat(other.requests(GET_SKETCH)).isGreaterThan(16);
    }

    @Test
    void aPeerThatKnowsNoSketchesIsWalked() {
        one.lastRequestType = 9;
        give(0, 1_000, one, other);
        give(1_000, 1_100, one);
        mesh.link(one, other);
        mesh.run(20_000);

        assertThat(mesh.agree()).isTrue();
        assertThat(other.requests(GET_SKETCH)).isEqualTo(1);
        assertThat(other.requests(GET_TREE)).isPositive();
    }

    @Test
    void aPeerWhoseSketchesAreFalseIsWalkedInTheEnd() {
        one.liar = message -> {
            if (message[0] == (byte) 138) {
                message[40] ^= 1;
            }
            return message;
        };
        give(0, 1_000, one, other);
        give(1_000, 1_100, one);
        mesh.link(one, other);
        mesh.run(30_000);
        assertThat(other.roots().receipts()).isEqualTo(1_100);
    }

    @Test
    void whatWasDeclinedIsAskedForAgainOnceItMayVerify() {
        other.receipts.knowsRings = false;
        for (int i = 0; i < 20; i++) {
            one.step(new StateInput.ImportReceipt(
                    FakeReceipts.inSlot(id(i), id(i), cycle, cycle + 1_000).encoded(), _ -> true));
        }
        mesh.link(one, other);
        mesh.run(20_000);
        assertThat(other.receipts.checked).isEqualTo(20);
        // The roots change with every receipt, and differ all the time.
        for (int i = 0; i < 100; i++) {
            one.step(new StateInput.ReceiptIssued(FakeReceipts.published(one.id(), id(100 + i), cycle, cycle + 1_000)));
            mesh.run(10_000);
        }
        assertThat(other.roots().receipts()).isEqualTo(100);
        assertThat(other.receipts.checked).isEqualTo(120);
        long requests = other.requests(GET_TREE);
        mesh.run(1_200_000);
        assertThat(other.requests(GET_TREE) - requests).as("nothing changes").isLessThan(10);

        other.receipts.knowsRings = true;
        other.step(new StateInput.MoreVerifies());
        mesh.run(30_000);
        assertThat(mesh.agree()).isTrue();
        assertThat(other.receipts.checked).isEqualTo(140);
        assertThat(other.requests(GET_RECEIPTS)).isPositive();
    }

    private void give(int from, int to, Node... nodes) {
        for (int i = from; i < to; i++) {
            ReceiptFacts receipt = FakeReceipts.published(one.id(), id(i), cycle, cycle + 1_000);
            for (Node node : nodes) {
                node.step(new StateInput.ReceiptIssued(receipt));
            }
        }
    }

    private static Bytes32 id(int number) {
        return Hashes.sha256(new ByteWriter(4).u32(number).toArray());
    }
}
