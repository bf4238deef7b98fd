package org.nonos.mesh.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gossip.GossipNetwork.Node;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Measures how long an item takes to the last node of a mesh whose nodes have just met. Links take 10 to 60 ms each way. */
class BroadcastSpeedTest {
    private static final GossipLimits LIMITS = GossipLimits.defaults();

    private final GossipNetwork network = new GossipNetwork(Long.getLong("seed", 7));
    private final Map<Bytes32, Long> published = new HashMap<>();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fiveReceiptsASecondReachFiveStrangersWithinAQuarterOfASecondFromTheFirstOn(boolean named) {
        network.receiptUnits = named ? 1 : 5;
        network.verifyMillis = network.receiptUnits;
        meet(5, 4);

        for (int i = 0; i < 300; i++) {
            Node sender = network.nodes.get(named ? 0 : i % 5);
            publish(sender, network.item(GossipKind.RECEIPT, 400, GossipNetwork.GOOD, named ? 0 : 9_999));
            network.run(200);
        }

        assertThat(toLastNode("5 nodes, named " + named, 1)).isLessThanOrEqualTo(250);
    }

    /** An anonymous receipt of a ring of 256 is too large to be pushed to everybody, and costs twelve units. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void receiptsReachAHundredStrangersWithinASecond(boolean named) {
        network.receiptUnits = named ? 1 : 12;
        network.verifyMillis = named ? 1 : 8;
        meet(100, 19);

        for (int i = 0; i < 40; i++) {
            Node sender = network.nodes.get(network.random.nextInt(100));
            publish(
                    sender,
                    network.item(
                            GossipKind.RECEIPT, named ? 400 : 1_500, GossipNetwork.GOOD, named ? sender.index : 9_999));
            network.run(500);
        }

        assertThat(toLastNode("100 nodes, named " + named, 0.5)).isLessThanOrEqualTo(1_000);
    }

    @Test
    @Tag("slow")
    void twentyCapsulesASecondReachFiveStrangersWithinHalfASecond() {
        meet(5, 4);

        for (int i = 0; i < 1_200; i++) {
            publishCapsule(network.nodes.getFirst());
            network.run(50);
        }

        assertThat(toLastNode("capsules", 0.99)).isLessThanOrEqualTo(500);
        assertThat(network.nodes).allSatisfy(node -> assertThat(node.refusals).isEmpty());
    }

    @Test
    void theRecordsOfACapsuleLeaveInOneFrameThoughTheReceiptTakesLongerToVerify() {
        network.model = (_, _) -> 5;
        meet(2, 1);
        List<GossipFrame> frames = new ArrayList<>();
        network.nodes.getFirst().sends = (_, frame) -> frames.add(frame);

        publishCapsule(network.nodes.getFirst());
        network.run(1_000);

        assertThat(frames)
                .singleElement()
                .isInstanceOfSatisfying(
                        GossipFrame.Push.class, push -> assertThat(push.items()).hasSize(3));
    }

    @Test
    @Tag("slow")
    void aClosedMeshCarriesEightHundredNamedReceiptsASecondAndTellsTrustOfThemInSums() {
        meetAsMembers(5);

        streamReceipts(800, 20);

        assertThat(toLastNode("members", 0.99)).isLessThanOrEqualTo(500);
        assertThat(network.nodes).allSatisfy(node -> assertThat(node.refusals).isEmpty());
        List<GossipEffect.Observe> reports = network.nodes.getLast().observations.stream()
                .filter(seen -> seen.observed() == EvidenceClass.PROOF)
                .toList();
        assertThat(reports).hasSizeLessThanOrEqualTo(25);
        assertThat(reports.stream().mapToInt(GossipEffect.Observe::positive).sum())
                .isEqualTo(published.size());
    }

    /** A node that is not told of the closed mesh has the budgets and tables of release 0.6.0. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("slow")
    void aMemberWithSmallerBudgetsNeitherBlamesNorIsBlamed(int slowMembers) {
        meetAsMembers(5 - slowMembers);

        streamReceipts(400, 20);
        network.run(60_000);

        assertThat(network.nodes).allSatisfy(node -> assertThat(node.penalties).isEmpty());
    }

    /** The network fails the test if a node accepts an item twice. */
    @Test
    @Tag("slow")
    void whatSlowMembersRelayLateDoesNotGoRoundAgain() {
        meetAsMembers(2);

        streamReceipts(1_000, 25);
        network.run(60_000);

        assertThat(network.nodes.get(1).delivered).hasSameSizeAs(published);
        assertThat(network.nodes).allSatisfy(node -> assertThat(node.penalties).isEmpty());
    }

    @Test
    void aMemberThatPullsLateStillGetsItsItems() {
        network.add(2, LIMITS);
        network.nodes.forEach(node -> node.tell(new GossipInput.MeshClosed(true)));
        network.tierForAll(1);
        meet(0, 1);
        Node late = network.nodes.getLast();
        late.transmit(network.nodes.getFirst().id, new GossipFrame.Choke());
        network.run(100);

        late.freeze(6_000);
        streamReceipts(400, 7);
        network.run(30_000);

        assertThat(network.nodes.getFirst().refusals).isEmpty();
        assertThat(late.pulls).isPositive();
        assertThat(late.penalties).isEmpty();
    }

    private void streamReceipts(int perSecond, int seconds) {
        Node sender = network.nodes.getFirst();
        for (int tick = 0; tick < 100 * seconds; tick++) {
            for (int i = 0; i < perSecond / 100; i++) {
                publish(sender, network.good(GossipKind.RECEIPT, 400, sender));
            }
            network.run(10);
        }
    }

    private void meet(int nodes, int links) {
        network.add(nodes, LIMITS);
        network.linkRandomly(links, 10, 60);
        network.run(1_000);
    }

    private void meetAsMembers(int told) {
        network.add(5, LIMITS);
        network.nodes.subList(0, told).forEach(node -> node.tell(new GossipInput.MeshClosed(true)));
        network.tierForAll(1);
        meet(0, 4);
    }

    private void publish(Node sender, GossipItem item) {
        published.put(network.publish(sender, item), network.now());
    }

    private void publishCapsule(Node sender) {
        List<GossipInput.Publish> records = Stream.of(GossipKind.MANIFEST, GossipKind.RECEIPT, GossipKind.HOLDER)
                .map(kind -> new GossipInput.Publish(network.good(kind, 300, sender), _ -> true))
                .toList();
        records.forEach(each -> published.put(each.item().id(), network.now()));
        sender.tell(new GossipInput.PublishTogether(records));
    }

    private long toLastNode(String what, double share) {
        network.run(30_000);
        assertThat(published.keySet()).allMatch(id -> network.holders(id) == network.nodes.size());
        List<Long> millis = published.entrySet().stream()
                .map(item -> network.nodes.stream()
                        .mapToLong(node -> node.delivered.get(item.getKey()) - item.getValue())
                        .max()
                        .orElseThrow())
                .sorted()
                .toList();
        System.out.printf(
                "%s: median %d ms, p99 %d ms, worst %d ms%n",
                what, GossipNetwork.percentile(millis, 0.5), GossipNetwork.percentile(millis, 0.99), millis.getLast());
        return GossipNetwork.percentile(millis, share);
    }
}
