package org.nonos.mesh.state.offer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.RecordPage;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage.OfferReply;
import org.nonos.mesh.state.message.StreamMessage.Taken;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** An anonymous receipt reaches the mesh through another node. */
class ReceiptOutboxTest {
    private static final int OFFER = 6;
    private final SimulatedMesh mesh = new SimulatedMesh(1, 5);
    private final Node prover = mesh.nodes.getFirst();
    private final List<Node> others = mesh.nodes.subList(1, 5);
    private final ReceiptFacts receipt = inSlot(0);

    @BeforeEach
    void circuitsHaveARelay() {
        prover.relays.add(new NodeId(Bytes32.ZERO));
    }

    @Test
    void anotherNodeAnnouncesItAndTheProverNever() {
        mesh.linkAll();
        assertThat(attest(receipt)).isEqualTo(Reply.given(receipt));
        mesh.run(15_000);
        assertThat(mesh.nodes).allMatch(node -> node.roots().receipts() == 1);
        assertThat(mesh.nodes)
                .filteredOn(ReceiptOutboxTest::gossiped)
                .hasSize(1)
                .doesNotContain(prover);
        assertThat(prover.legSessions).hasSize(1);
        assertThat(prover.stored(Tables.OUTBOX)).isEmpty();
    }

    @Test
    void aReceiptThatTheOperatorAskedForIsOfferedWithoutWaitingForATick() {
        mesh.linkAll();

        attest(receipt);
        mesh.time.passMillis(150);

        assertThat(others).anyMatch(node -> node.roots().receipts() == 1);
        assertThat(gossiped(prover)).isFalse();
    }

    @Test
    void onlyTheOperatorSeesItUntilItComesBackAndARestartDoesNotLoseIt() {
        mesh.linkAll();
        prover.circuitsAtOnce = 0;
        prover.step(new StateInput.ReceiptIssued(receipt));
        prover.step(new StateInput.ImportReceipt(receipt.encoded(), _ -> true));
        mesh.run(120_000);
        prover.restart();
        assertThat(mesh.nodes).allMatch(node -> node.roots().receipts() == 0);
        assertThat(prover.storedReceipts()).isEmpty();
        assertThat(listed()).containsExactly(receipt);
        assertThat(prover.<Reply<ReceiptFacts>>ask(ask -> new StateInput.AskReceipt(receipt.id(), ask)))
                .isEqualTo(Reply.given(receipt));

        prover.circuitsAtOnce = 8;
        mesh.run(65_000);
        assertThat(mesh.nodes).allMatch(node -> node.roots().receipts() == 1);
        assertThat(listed()).containsExactly(receipt);
        assertThat(gossiped(prover)).isFalse();
    }

    @Test
    void nodesThatClaimToHaveItDoNotMakeTheProverShowItOrGiveUp() {
        mesh.linkAll();
        for (Node liar : others) {
            liar.receipts.knowsRings = false;
            liar.liar = _ -> StreamCodec.encode(new OfferReply(1, List.of(Taken.KNOWN)));
        }
        attest(receipt);
        mesh.run(60_000);
        assertThat(prover.roots().receipts()).isZero();
        others.getLast().receipts.knowsRings = true;
        mesh.run(300_000);
        assertThat(prover.roots().receipts()).isEqualTo(1);
    }

    @Test
    void theReceiptWaitsUntilACircuitHasARelay() {
        useRing(mesh.nodes);
        prover.relays.clear();
        mesh.linkAll();
        attest(receipt);
        mesh.run(60_000);
        assertThat(prover.requests(OFFER)).isZero();
        assertThat(listed()).containsExactly(receipt);

        circuitsHaveARelay();
        mesh.run(120_000);
        assertThat(mesh.nodes).allMatch(node -> node.roots().receipts() == 1);
    }

    @Test
    void onlyTheOtherMemberOfARingOfTwoGetsTheReceiptWithoutARelay() {
        useRing(List.of(prover, others.getLast()));
        prover.relays.clear();
        mesh.linkAll();
        attest(receipt);
        mesh.run(15_000);
        assertThat(mesh.nodes).filteredOn(ReceiptOutboxTest::gossiped).containsExactly(others.getLast());
    }

    private void useRing(List<Node> members) {
        prover.receipts.ring = Optional.of(new byte[] {1});
        prover.receipts.ringNodes = members.stream().map(Node::id).toList();
    }

    @Test
    void aProverThatStoresOtherRecordsStopsAfterTwoWitnesses() {
        mesh.linkAll();
        Storers storers = new Storers(
                1,
                others.stream()
                        .map(it -> new Storers.Storer(it.id(), 0, it.id().toString()))
                        .toList());
        mesh.nodes.forEach(node -> node.step(new StateInput.StorersChanged(storers)));
        attest(receipt);
        mesh.run(120_000);
        assertThat(others).allMatch(node -> node.roots().receipts() == 1);
        assertThat(prover.requests(OFFER)).isEqualTo(3);
        assertThat(prover.storedReceipts()).isEmpty();
        assertThat(listed()).containsExactly(receipt);
    }

    @Test
    void aTakenSlotAndAFullOutboxAreRefusedAndExpiryMakesRoom() {
        attest(receipt);
        assertThat(attest(FakeReceipts.inSlot(receipt.slot().orElseThrow(), receipt.id(), 1_000, 1_010)))
                .isInstanceOf(Reply.Refused.class);
        for (int slot = 1; slot < ReceiptOutbox.MAX_RECEIPTS; slot++) {
            assertThat(attest(inSlot(slot))).isInstanceOf(Reply.Given.class);
        }
        assertThat(attest(inSlot(ReceiptOutbox.MAX_RECEIPTS))).isInstanceOf(Reply.Refused.class);
        mesh.runDays(1);
        assertThat(prover.stored(Tables.OUTBOX)).isEmpty();
    }

    private static ReceiptFacts inSlot(int slot) {
        return FakeReceipts.inSlot(Hashes.sha256(new ByteWriter().u32(slot).toArray()), Bytes32.ZERO, 1_000, 1_010);
    }

    private Reply<ReceiptFacts> attest(ReceiptFacts made) {
        return prover.ask(ask -> new StateInput.Attest(made, ask));
    }

    private List<ReceiptFacts> listed() {
        return prover.<RecordPage<ReceiptFacts>>ask(
                        ask -> new StateInput.AskReceipts(Optional.empty(), Optional.empty(), 10, ask))
                .items();
    }

    private static boolean gossiped(Node node) {
        return node.seen.stream().anyMatch(StateEffect.Gossip.class::isInstance);
    }
}
