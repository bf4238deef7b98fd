package org.nonos.mesh.state.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.CatalogueTables;

/** A newcomer fetches a mesh's capsules over a path with a round trip of 200 ms. Processors cost no time here. */
@Tag("slow")
class CatchUpTest {

    private static final int GET_RECEIPTS = 3;
    private static final int GET_HOLDERS = 4;
    private static final int GET_STARTING = 11;
    private static final int LAST_REQUEST_OF_0_6 = 14;
    private static final int MANIFESTS = 130;
    private static final int CAPSULES = 10_000;

    private final SimulatedMesh mesh = new SimulatedMesh(7, 4);
    private final Node source = mesh.nodes.get(0);
    private final Node second = mesh.nodes.get(1);
    private final Node newcomer = mesh.nodes.get(2);
    private final Node another = mesh.nodes.get(3);
    private long recordBytes;
    private long replyBytes;

    CatchUpTest() {
        mesh.gossip = false;
        mesh.jitterMillis = 1;
        mesh.latencyMillis = 95;
        mesh.nodes.forEach(node -> node.onReply = reply -> replyBytes += reply.length);
    }

    @Test
    void oneSourceGivesOverTwoThousandCapsulesASecondAndASecondSourceAddsFewBytes() {
        give(CAPSULES, source, second);

        long millis = catchUp(newcomer, CAPSULES, source);
        long ofOne = takeBytes();
        assertThat(1_000L * CAPSULES / millis).as("capsules a second").isGreaterThan(2_000);
        assertThat(ofOne).isLessThan(recordBytes * 12 / 10);
        assertThat(newcomer.storedRecords(CatalogueTables.HOLDERS)).hasSize(CAPSULES);
        assertThat(newcomer.receipts.checked).isEqualTo(CAPSULES);
        assertThat(newcomer.requests(GET_RECEIPTS) + newcomer.requests(GET_STARTING))
                .isZero();
        assertThat(newcomer.seen).containsOnlyOnce(new StateEffect.Counted(StateEffect.Happening.RECONCILED, 1));

        mesh.cut(newcomer, source);
        long withTwoMillis = catchUp(another, CAPSULES, source, second);
        long ofTwo = takeBytes();
        assertThat(ofTwo).isLessThan(ofOne * 11 / 10);
        assertThat(withTwoMillis).isLessThan(millis);
        assertThat(another.receipts.checked).isEqualTo(CAPSULES);
    }

    @Test
    void aSourceThatKnowsNoCompanionsGivesOverFiveHundredCapsulesASecond() {
        source.lastRequestType = LAST_REQUEST_OF_0_6;
        give(5_000, source);

        long millis = catchUp(newcomer, 5_000, source);

        assertThat(1_000L * 5_000 / millis).as("capsules a second").isGreaterThan(500);
        assertThat(newcomer.seen).noneMatch(StateEffect.Observe.class::isInstance);
    }

    @Test
    void aSourceThatWithholdsItsManifestsDelaysTheOtherByFiveSeconds() {
        give(2_000, source, second);
        second.liar = reply -> {
            second.silent = reply[0] == (byte) MANIFESTS;
            return reply;
        };

        long millis = catchUp(newcomer, 2_000, source, second);

        assertThat(millis).isBetween(Sources.MAX_WAIT_MILLIS, 14_000L);
    }

    @Test
    void aNewCircuitContinuesWithoutFetchingWhatHasCome() {
        give(6_000, source);
        mesh.link(source, newcomer);
        while (newcomer.roots().manifests() < 3_000) {
            mesh.run(200);
        }
        long session = newcomer.seen.stream()
                .filter(StateEffect.SendRequest.class::isInstance)
                .mapToLong(sent -> ((StateEffect.SendRequest) sent).session())
                .max()
                .orElseThrow();
        newcomer.breakLeg(session);

        catchUp(newcomer, 6_000, source);

        assertThat(takeBytes()).isLessThan(recordBytes * 14 / 10);
        assertThat(newcomer.seen).doesNotContain(new StateEffect.Counted(StateEffect.Happening.RECONCILE_FAILED, 1));
    }

    @Test
    void capsulesThatOnlyTheirOffersKeepNeedNoRequestOfTheirOwn() {
        give(500, source);
        mesh.nodes.forEach(node -> node.setClockAhead(40 * 86_400_000L));

        catchUp(newcomer, 500, source);

        assertThat(newcomer.requests(GET_HOLDERS)).isZero();
    }

    /** Returns the time from the first request until the roots agree. */
    private long catchUp(Node node, int capsules, Node... sources) {
        List.of(sources).forEach(from -> mesh.link(from, node));
        long millis = 0;
        for (int tick = 0;
                tick < 300 && !node.roots().roots().sharesWith(source.roots().roots());
                tick++) {
            mesh.run(200);
            millis += requests(node) > 0 ? 200 : 0;
        }
        assertThat(node.roots().roots()).isEqualTo(source.roots().roots());
        assertThat(node.roots().manifests()).isEqualTo(capsules);
        return millis;
    }

    private static long requests(Node node) {
        return node.seen.stream()
                .filter(StateEffect.SendRequest.class::isInstance)
                .count();
    }

    /** Counts the replies of all nodes, and so also what the sources spend on searching the newcomer's trees. */
    private long takeBytes() {
        long bytes = replyBytes;
        replyBytes = 0;
        return bytes;
    }

    private void give(int capsules, Node... nodes) {
        long cycle = SimulatedMesh.CYCLES.cycleAt(mesh.now());
        for (int i = 0; i < capsules; i++) {
            Manifest manifest = source.manifest("capsule " + i, 1, List.of(List.of(Bytes32.ZERO)));
            Bytes32 id = manifest.capsuleId();
            byte[] receipt =
                    FakeReceipts.published(source.id(), id, cycle, cycle + 100).encoded();
            byte[] holder = Holder.sign(id, cycle, cycle + 100_000, source.key).encode();
            recordBytes += manifest.encode().length + receipt.length + holder.length;
            for (Node node : nodes) {
                node.step(new StateInput.Gossiped(GossipKind.RECEIPT, receipt, Optional.empty(), true));
                node.step(new StateInput.Gossiped(GossipKind.HOLDER, holder, Optional.empty(), true));
                node.step(new StateInput.Gossiped(GossipKind.MANIFEST, manifest.encode(), Optional.empty(), true));
            }
        }
    }
}
