package org.nonos.mesh.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gossip.GossipNetwork.Node;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.layer.GossipKind;

/** Strangers push items at one node, and pass nothing on by themselves. */
class FastLaneTest {
    private static final GossipLimits LIMITS = GossipLimits.defaults();
    private static final int TIER = LIMITS.unknownTier();
    private static final long FAST_MILLIS = 11;
    private static final long SLOW_MILLIS = LIMITS.delayMillis(TIER) + FAST_MILLIS;
    private static final int NAMELESS = 9_999;

    private final GossipNetwork network = new GossipNetwork(1);
    private final Node near = network.add(LIMITS);

    @Test
    void aFewReceiptsOfAnUnprovenPeerAreVerifiedAtOnceAndAValidOneOpensTheLane() {
        Node peer = stranger();

        push(peer, 30, _ -> receipt(NAMELESS));
        network.run(500);
        assertThat(near.delivered).hasSize((int) FastLane.TRIAL_RATE.burst());
        assertThat(near.report().fastPeers()).isOne();

        push(peer, 30, _ -> receipt(NAMELESS));
        network.run(500);
        assertThat(near.delivered).hasSize((int) FastLane.TRIAL_RATE.burst() + 30);
    }

    @Test
    void relayingAnotherNodesNamedReceiptOpensTheLaneButValidSignaturesDoNot() {
        Node peer = stranger();
        latency(peer, network.good(GossipKind.MANIFEST, 300, peer));
        assertThat(near.report().fastPeers()).isZero();

        latency(peer, network.good(GossipKind.RECEIPT, 300, network.add(LIMITS)));

        assertThat(near.report().fastPeers()).isOne();
    }

    @ParameterizedTest
    @EnumSource(names = {"EVIDENCE", "OPERATOR_EVENT", "LINK_STATE", "RING", "ROLL_LINE"})
    void otherKindsStillWaitForTheTier(GossipKind kind) {
        Node peer = proven();

        assertThat(latency(peer, network.good(kind, 300, peer))).isEqualTo(SLOW_MILLIS);
    }

    @ParameterizedTest
    @EnumSource(names = {"RECEIPT", "MANIFEST"})
    void aPeerThatHasLiedStaysSlowForTenMinutesThoughItBringsValidReceipts(GossipKind lie) {
        Node peer = proven();
        push(peer, 1, _ -> network.item(lie, 300, GossipNetwork.BAD, peer.index));

        for (int minute = 1; minute < 10; minute++) {
            network.run(55_000);
            assertThat(latency(peer, receipt(peer.index))).isEqualTo(SLOW_MILLIS);
        }
        network.run(61_000);
        assertThat(latency(peer, receipt(peer.index))).isEqualTo(FAST_MILLIS);
    }

    @Test
    void theLaneLetsNoStrangerCollectGoodProofsFasterThanItsTierAllows() {
        Node peer = proven();
        for (int second = 0; second < 20; second++) {
            push(peer, 40, _ -> receipt(NAMELESS));
            network.run(1_000);
        }
        network.run(1_000);

        Pacer.Rate tier = Pacer.Rate.ofSource(TIER);
        assertThat(near.delivered).hasSizeGreaterThan(800);
        assertThat(near.observations.stream()
                        .filter(it -> it.reason().equals("verified-receipt"))
                        .mapToLong(GossipEffect.Observe::positive)
                        .sum())
                .isBetween(19 * tier.perSecond(), 21 * tier.perSecond() + tier.burst());
    }

    @Test
    void aTierWorseThanAStrangersClosesTheLane() {
        Node peer = proven();
        near.tell(new GossipInput.Tier(peer.id, TIER + 1));

        assertThat(latency(peer, receipt(peer.index))).isEqualTo(LIMITS.delayMillis(TIER + 1) + FAST_MILLIS);
    }

    @Test
    void aPeerBeyondTheRateGetsOnlyItsTiersTokensAndHasTheLaneAgainSoonAfterItsFlood() {
        Node peer = proven();

        flood(List.of(peer), 200, NAMELESS, 10);
        int afterBurst = flood(List.of(peer), 200, NAMELESS, 20);

        assertThat(afterBurst).isEqualTo(20 * Pacer.Rate.ofSource(TIER).perSecond());
        network.run(1_100);
        assertThat(latency(peer, network.item(GossipKind.MANIFEST, 300, GossipNetwork.GOOD, NAMELESS)))
                .isEqualTo(FAST_MILLIS);
    }

    @Test
    void aSignerBeyondItsRateGetsOnlyItsTiersTokensWhoeverBringsItsItems() {
        List<Node> peers = List.of(proven(), proven());
        int signer = network.add(LIMITS).index;

        flood(peers, 20, signer, 30);
        int afterBurst = flood(peers, 20, signer, 20);

        assertThat(afterBurst).isEqualTo(20 * Pacer.Rate.ofOrigin(TIER).perSecond());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 40})
    @Tag("slow")
    void falseIdentitiesWithinTheRateShareOneLimitHoweverManyTheyAre(int identities) {
        List<Node> peers = Stream.generate(this::proven).limit(identities).toList();

        flood(peers, 40, NAMELESS, 10);
        int afterBurst = flood(peers, 40, NAMELESS, 10);

        long byTier = identities * Pacer.Rate.ofSource(TIER).perSecond();
        assertThat((long) afterBurst).isBetween(10 * byTier / 2, 10 * (byTier + FastLane.NODE_RATE.perSecond() + 1));
    }

    @Test
    void theLaneDoesNotRaiseTheVerificationBudget() {
        network.receiptUnits = 12;
        Node peer = proven();

        for (int second = 0; second < 30; second++) {
            push(peer, 20, _ -> receipt(NAMELESS));
            network.run(1_000);
        }

        var budget = LIMITS.verification().workOf(TIER);
        assertThat(12L * (near.verifications - 1))
                .isBetween(budget.burstUnits(), budget.burstUnits() + 30 * budget.unitsPerSecond());
    }

    @Test
    void aSlowPeerCannotHoldAReceiptBackByBringingItFirst() {
        Node slow = stranger();
        near.tell(new GossipInput.Tier(slow.id, 7));
        Node fast = proven();
        GossipItem receipt = receipt(NAMELESS);
        push(slow, 1, _ -> receipt);
        network.run(100);

        assertThat(latency(fast, receipt)).isEqualTo(FAST_MILLIS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAClosedMeshGivesATrustedPeerMoreThanTheBucketsOfTierZero(boolean closed) {
        near.tell(new GossipInput.MeshClosed(closed));
        Node peer = proven();
        near.tell(new GossipInput.Tier(peer.id, 1));

        flood(List.of(peer), 600, NAMELESS, 5);
        int afterBurst = flood(List.of(peer), 600, NAMELESS, 5);

        assertThat(afterBurst)
                .isEqualTo(5 * (closed ? 600 : Pacer.Rate.ofSource(0).perSecond()));
    }

    private Node stranger() {
        Node peer = network.add(LIMITS);
        network.link(near, peer, 10);
        network.run(100);
        peer.host.kill();
        return peer;
    }

    private Node proven() {
        Node peer = stranger();
        assertThat(latency(peer, receipt(peer.index))).isEqualTo(FAST_MILLIS);
        return peer;
    }

    private GossipItem receipt(int prover) {
        return network.item(GossipKind.RECEIPT, 300, GossipNetwork.GOOD, prover);
    }

    private void push(Node peer, int count, IntFunction<GossipItem> item) {
        peer.transmit(
                near.id,
                new GossipFrame.Push(IntStream.range(0, count).mapToObj(item).toList(), 0));
    }

    private long latency(Node peer, GossipItem item) {
        long start = network.now();
        push(peer, 1, _ -> item);
        network.run(5_000);
        return near.delivered.getOrDefault(item.id(), Long.MAX_VALUE) - start;
    }

    /** Each peer pushes valid manifests at this rate. Returns how many items the node has accepted meanwhile. */
    private int flood(List<Node> peers, int perSecond, int signer, int seconds) {
        int before = near.delivered.size();
        for (int tick = 0; tick < 10 * seconds; tick++) {
            for (Node peer : peers) {
                push(peer, perSecond / 10, _ -> network.item(GossipKind.MANIFEST, 100, GossipNetwork.GOOD, signer));
            }
            network.run(100);
        }
        return near.delivered.size() - before;
    }
}
