package org.nonos.mesh.state.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.CatalogueTables;

/** Nodes with eight peers each. */
class ManyPeersTest {

    private static final int NODES = 18;
    private static final long MINUTE = 60_000;

    private final SimulatedMesh mesh = new SimulatedMesh(61, NODES);
    private final List<Node> left = mesh.nodes.subList(0, NODES / 2);
    private final List<Node> right = mesh.nodes.subList(NODES / 2, NODES);

    ManyPeersTest() {
        for (List<Node> part : List.of(left, right)) {
            part.forEach(a -> part.stream().filter(b -> a != b).forEach(b -> mesh.link(a, b)));
        }
        mesh.run(MINUTE);
        mesh.nodes.forEach(node -> node.seen.clear());
    }

    private static long count(List<Node> nodes, Class<? extends StateEffect> type) {
        return nodes.stream()
                .flatMap(node -> node.seen.stream())
                .filter(type::isInstance)
                .count();
    }

    @Test
    void whatGossipBringsCostsFourAnnouncementsANodeAndNoCircuit() {
        int publications = 9;
        for (int i = 0; i < publications; i++) {
            left.get(i).publish("capsule " + i, new byte[] {1});
            mesh.run(2 * MINUTE);
        }
        // Each announcement is a SIZE and a ROOTS frame.
        assertThat(count(left, StateEffect.SendFrame.class) / 2 / left.size())
                .isBetween(2L * publications, 4L * publications);
        assertThat(count(left, StateEffect.SendRequest.class)).isZero();
        assertThat(left.getFirst().roots().peers()).hasSize(8).allMatch(RootsInfo.PeerRoots::agrees);
    }

    @Test
    void oneLinkHealsAPartitionWithinTwoMinutes() {
        for (int i = 0; i < 5; i++) {
            left.get(i).publish("left " + i, new byte[] {1});
            right.get(i).publish("right " + i, new byte[] {2});
        }
        mesh.run(10 * MINUTE);
        mesh.gossip = false;
        mesh.link(left.getLast(), right.getLast());
        mesh.run(2 * MINUTE);
        assertThat(mesh.agree()).isTrue();
        assertThat(left.getFirst().roots().manifests()).isEqualTo(10);
    }

    @Test
    void halvesThatHaveJustPublishedAgreeWithinThreeMinutes() {
        left.getFirst().publish("left", new byte[] {1});
        IntStream.range(0, 3).forEach(i -> right.get(i).publish("right " + i, new byte[] {2}));
        mesh.run(10_000);

        mesh.gossip = false;
        mesh.link(left.getLast(), right.getLast());
        mesh.run(3 * MINUTE);

        assertThat(mesh.nodes).allMatch(node -> node.roots().manifests() == 4);
    }

    @Test
    void rootsThatAlwaysDifferCostTwoReconciliationsAMinuteAndAgreeInTheEnd() {
        mesh.gossip = false;
        for (int i = 0; i < 120; i++) {
            left.get(i % left.size()).publish("capsule " + i, new byte[] {1});
            mesh.run(5_000);
        }
        assertThat(left)
                .allSatisfy(node -> assertThat(node.seen)
                        .filteredOn(new StateEffect.Counted(StateEffect.Happening.RECONCILED, 1)::equals)
                        .hasSizeBetween(10, ReconciliationPace.BURST + 20));
        mesh.run(10 * MINUTE);
        assertThat(left).allMatch(node -> node.roots().manifests() == 120);
    }

    @ParameterizedTest(name = "within {0} ms")
    @ValueSource(ints = {6_000, 10_000, 20_000})
    void aStreamThatGossipCarriesSlowlyCausesNoReconciliation(int delayMillis) {
        assertThat(reconciliationsDuringStream(80, delayMillis)).isZero();
        mesh.run(MINUTE);
        assertThat(left).allMatch(node -> node.roots().receipts() == 80);
    }

    @Test
    void aRecordThatAnEndlessStreamHasLostArrivesWithinSixMinutes() {
        mesh.gossip = false;
        StateInput lost = gossipedReceipt(999);
        left.subList(1, left.size()).forEach(node -> node.step(lost));

        for (int i = 0; i < 36; i++) {
            StateInput gossiped = gossipedReceipt(i);
            left.forEach(node -> node.step(gossiped));
            mesh.run(10_000);
        }

        assertThat(left).allMatch(node -> node.roots().receipts() == 37);
    }

    @ParameterizedTest(name = "gossip brings it: {0}")
    @ValueSource(booleans = {true, false})
    void aHolderRecordIsAskedForOnlyOnceGossipHasFallenSilent(boolean arrives) {
        mesh.gossip = false;
        Node publisher = left.getFirst();
        publisher.publish("slow", new byte[] {1});
        for (StateEffect effect : List.copyOf(publisher.seen)) {
            if (effect instanceof StateEffect.Gossip(GossipKind kind, byte[] payload)
                    && (arrives || kind != GossipKind.HOLDER)) {
                StateInput gossiped = new StateInput.Gossiped(kind, payload, Optional.of(publisher.id()), false);
                left.subList(1, left.size())
                        .forEach(node -> mesh.time.afterMillis(
                                kind == GossipKind.HOLDER ? 30_000 : 1, () -> node.step(gossiped)));
            }
        }

        mesh.run(2 * MINUTE);

        assertThat(left)
                .allMatch(node -> node.storedRecords(CatalogueTables.HOLDERS).size() == 1);
        assertThat(count(left, StateEffect.SendRequest.class) == 0).isEqualTo(arrives);
    }

    @Test
    void aNodeThatIsStillReceivingDoesNotAskPeersThatHaveFinished() {
        assertThat(secondsUntilASlowNodeHas(30)).isGreaterThanOrEqualTo(58);
        assertThat(count(left, StateEffect.SendRequest.class)).isZero();
    }

    @Test
    void aNodeThatGossipHasLeftFarBehindReconcilesSoon() {
        assertThat(secondsUntilASlowNodeHas(1_000)).isLessThanOrEqualTo(45);
    }

    /** All other nodes get the receipts at once, while gossip brings the slow node one every two seconds. */
    private int secondsUntilASlowNodeHas(int receipts) {
        mesh.gossip = false;
        Node slow = left.getFirst();
        for (int i = 0; i < receipts; i++) {
            StateInput gossiped = gossipedReceipt(i);
            left.subList(1, left.size()).forEach(node -> node.step(gossiped));
            mesh.time.afterMillis(2_000L * i, () -> slow.step(gossiped));
        }
        int seconds = 0;
        for (; slow.roots().receipts() < receipts && seconds < 300; seconds++) {
            mesh.run(1_000);
        }
        return seconds;
    }

    private StateInput gossipedReceipt(int number) {
        long cycle = SimulatedMesh.CYCLES.cycleAt(mesh.now());
        byte[] receipt = FakeReceipts.published(
                        left.getFirst().id(), Hashes.sha256(new byte[number]), cycle, cycle + 100)
                .encoded();
        return new StateInput.Gossiped(GossipKind.RECEIPT, receipt, Optional.empty(), true);
    }

    /** Gossip delivers a new receipt every 2.4 s, to each node after a random part of the delay. */
    private long reconciliationsDuringStream(int receipts, int delayMillis) {
        mesh.gossip = false;
        for (int i = 0; i < receipts; i++) {
            StateInput gossiped = gossipedReceipt(i);
            left.forEach(node -> mesh.time.afterMillis(mesh.random.nextInt(delayMillis), () -> node.step(gossiped)));
            mesh.run(2_400);
        }

        return left.stream()
                .flatMap(node -> node.seen.stream())
                .filter(new StateEffect.Counted(StateEffect.Happening.RECONCILED, 1)::equals)
                .count();
    }

    @Test
    void aNodeWithOnePeerIsAnsweredAndFallsQuiet() {
        Node leaf = right.getFirst();
        right.subList(1, right.size()).forEach(other -> mesh.cut(leaf, other));
        mesh.link(leaf, left.getFirst());
        mesh.run(MINUTE);
        left.getFirst().publish("new", new byte[] {1});
        mesh.run(10_000);
        assertThat(leaf.roots().peers()).singleElement().matches(RootsInfo.PeerRoots::agrees);
        assertThat(count(List.of(leaf), StateEffect.SendRequest.class)).isZero();
    }
}
