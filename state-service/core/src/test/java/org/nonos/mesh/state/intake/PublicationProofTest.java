package org.nonos.mesh.state.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.simulation.sample.SampleRecords;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.LimitsBuilder;
import org.nonos.mesh.state.api.RecordPage;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** No node's opinion of a ring, and no lost receipt, stands between a person and a capsule. */
class PublicationProofTest {

    private static final long SEED = 515;
    private static final long LIFETIME_CYCLES = 10;
    private static final long LIFETIME_MILLIS = (LIFETIME_CYCLES + 2) * 60_000;

    private final SimulatedMesh mesh = new SimulatedMesh(SEED, 5);
    private final Node publisher = mesh.nodes.get(0);
    private final Node keeper = mesh.nodes.get(1);
    private final Node newcomer = mesh.nodes.get(2);
    private final Node later = mesh.nodes.get(3);
    private final Node last = mesh.nodes.get(4);
    private final byte[] content = new byte[9 * ShardLayout.CHUNK_BYTES + 5];

    {
        mesh.lifetimeCycles = LIFETIME_CYCLES;
    }

    @Test
    void aNewcomerThatKnowsNoRingOfThenFetchesWhatOthersHoldThoughThePublisherHasLeft() {
        publisher.hidesPublications = true;
        Bytes32 capsule = publishAndLeave();
        assertThat(fetched(newcomer, keeper, capsule).state()).isEqualTo(TransferState.DONE);
        assertThat(newcomer.content(capsule, content.length)).isEqualTo(content);
        assertThat(newcomer.seen).noneMatch(StateEffect.Observe.class::isInstance);
    }

    @Test
    void eachOfAChainOfNewcomersFetchesFromTheOneBefore() {
        publisher.hidesPublications = true;
        Bytes32 capsule = publishAndLeave();
        Node before = keeper;
        for (Node next : List.of(newcomer, later, last)) {
            assertThat(fetched(next, before, capsule).state())
                    .as("node %s", mesh.nodes.indexOf(next))
                    .isEqualTo(TransferState.DONE);
            leave(before);
            before = next;
        }
    }

    @Test
    void thePublishersReceiptOutlivesItsLastCycleAndTravelsWithTheContent() {
        Bytes32 capsule = publishAndLeave();
        Node before = keeper;
        for (Node next : List.of(newcomer, later)) {
            fetched(next, before, capsule);
            assertThat(receipts(next))
                    .singleElement()
                    .satisfies(receipt -> assertThat(receipt.prover()).contains(publisher.id()));
            leave(before);
            before = next;
        }
    }

    @Test
    void whatWasPublishedAsOneOfARingGetsAReceiptUnderItsPublishersNameAfterAStart() {
        publisher.hidesPublications = true;
        List<Bytes32> capsules = List.of(publisher.publish("one", content), publisher.publish("two", new byte[] {1}));
        mesh.run(LIFETIME_MILLIS);
        assertThat(receipts(publisher))
                .hasSize(2)
                .allMatch(receipt -> receipt.prover().isEmpty());

        publisher.hidesPublications = false;
        publisher.restart();
        publisher.seen.clear();
        mesh.link(publisher, keeper);
        mesh.run(15_000);

        assertThat(receipts(keeper)).extracting(ReceiptFacts::capsuleId).containsExactlyInAnyOrderElementsOf(capsules);
        assertThat(receipts(keeper)).allMatch(receipt -> receipt.prover().equals(Optional.of(publisher.id())));
        long made = attested(publisher);
        publisher.restart();
        mesh.run(30_000);
        assertThat(attested(publisher)).as("once is enough").isEqualTo(made).isEqualTo(2);
    }

    @Test
    void theReceiptOfARingGoesWhenThePublishersOwnIsThereAndItsTimeIsOver() {
        publisher.hidesPublications = true;
        publisher.publish("one", content);
        publisher.hidesPublications = false;
        mesh.run(2_000);
        assertThat(receipts(publisher)).hasSize(2);
        mesh.run(LIFETIME_MILLIS);
        assertThat(receipts(publisher))
                .singleElement()
                .satisfies(receipt -> assertThat(receipt.prover()).isPresent());
        publisher.restart();
        assertThat(receipts(publisher)).hasSize(1);
    }

    @Test
    void aHolderThatSendsAFalseReceiptIsBlamedAndLeftForAnother() {
        Bytes32 capsule = publishAndLeave();
        fetched(newcomer, keeper, capsule);
        keeper.liar = message -> {
            // The last byte of a reply with one receipt is its proof.
            if (message.length > FakeReceipts.BYTES && message.length < 2 * FakeReceipts.BYTES) {
                message[message.length - 1] = 0;
            }
            return message;
        };
        mesh.link(later, newcomer);
        mesh.run(10_000);
        newcomer.host.kill();
        later.step(SimulatedMesh.fetch(capsule));
        mesh.run(5_000);
        assertThat(later.observed("forged-receipt")).isEqualTo(1);
        assertThat(receipts(later)).isEmpty();

        newcomer.restart();
        assertThat(outcome(later).state()).isEqualTo(TransferState.DONE);
        assertThat(later.transfer().holders()).contains(newcomer.id());
        assertThat(receipts(later)).hasSize(1);
    }

    @Test
    void anyOtherProofThatAManifestRequiresIsWaitedFor() {
        List<List<Bytes32>> hashes = List.of(List.of(Hashes.sha256(new byte[] {1})));
        Manifest shown = publisher.manifest("x", 1, hashes);
        CapsuleDescription description = shown.description();
        Manifest demanding = Manifest.sign(
                SampleRecords.capsule(publisher.id())
                        .publishedCycle(description.publishedCycle())
                        .length(1)
                        .shardRoot(description.shardRoot())
                        .requiredProofs(List.of(1, FakeReceipts.PUBLISHED))
                        .name("x")
                        .build(),
                publisher.key);
        publisher.step(publisher.publication(demanding, hashes));
        TransferInfo info = fetched(keeper, publisher, demanding.capsuleId());
        assertThat(info.state()).isEqualTo(TransferState.FAILED);
        assertThat(info.failure()).contains("lacks the proofs that the manifest requires");
    }

    @Test
    void aNodeThatIsFullOfReceiptsStillFetchesPublishesAndKeepsWhatProvesIt() {
        Bytes32 capsule = publishAndLeave();
        newcomer.limits = fewReceipts();
        newcomer.restart();
        long cycle = SimulatedMesh.CYCLES.cycleAt(mesh.now());
        for (byte i = 0; i < 5; i++) {
            byte[] receipt = FakeReceipts.published(keeper.id(), Hashes.sha256(new byte[] {i}), cycle, cycle + 1_000)
                    .encoded();
            newcomer.step(new StateInput.Gossiped(GossipKind.RECEIPT, receipt, Optional.empty(), true));
        }
        assertThat(receipts(newcomer)).hasSize(2);

        assertThat(fetched(newcomer, keeper, capsule).state()).isEqualTo(TransferState.DONE);
        Bytes32 own = newcomer.publish("own", new byte[] {1});

        assertThat(newcomer.holds(own)).isTrue();
        assertThat(receipts(newcomer)).extracting(ReceiptFacts::capsuleId).contains(capsule, own);
        newcomer.restart();
        assertThat(receipts(newcomer)).hasSize(4);
    }

    /** A capsule that its publisher and another node hold; then more time than a receipt lasts, and the publisher is gone. */
    private Bytes32 publishAndLeave() {
        new Random(SEED).nextBytes(content);
        mesh.link(publisher, keeper);
        mesh.run(1_000);
        Bytes32 capsule = publisher.publish("a capsule", content);
        mesh.run(5_000);
        fetched(keeper, publisher, capsule);
        assertThat(keeper.holds(capsule)).isTrue();
        leave(publisher);
        mesh.run(LIFETIME_MILLIS);
        return capsule;
    }

    private void leave(Node node) {
        List.copyOf(node.links.keySet()).forEach(peer -> mesh.cut(node, peer));
        node.host.kill();
    }

    /** What became of the fetch, by a node that knows no ring and has just been linked to a holder. */
    private TransferInfo fetched(Node asking, Node holder, Bytes32 capsule) {
        asking.receipts.knowsRings = asking == keeper;
        mesh.link(asking, holder);
        mesh.run(10_000);
        asking.step(SimulatedMesh.fetch(capsule));
        return outcome(asking);
    }

    private TransferInfo outcome(Node asking) {
        for (int i = 0; i < 300 && asking.transfer().state() == TransferState.RUNNING; i++) {
            mesh.run(1_000);
        }
        return asking.transfer();
    }

    private static List<ReceiptFacts> receipts(Node node) {
        return node.ask((Ask<RecordPage<ReceiptFacts>> ask) ->
                        new StateInput.AskReceipts(Optional.empty(), Optional.empty(), 100, ask))
                .items();
    }

    private static long attested(Node node) {
        return node.seen.stream()
                .filter(StateEffect.IssuePublished.class::isInstance)
                .count();
    }

    private static Limits fewReceipts() {
        return new LimitsBuilder().maxReceipts(2).build();
    }
}
