package org.nonos.mesh.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.budget.WorkBudget;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Receipts under a flood of false ones, in virtual time. Verifying is modelled as a Triptych proof of a ring of 64 was
 * measured: 3 ms alone; in a batch 2 ms and 1 ms each, and a batch that fails is halved until each false one is found.
 */
class VerificationFloodTest {

    private static final GossipLimits LIMITS = GossipLimits.defaults();
    private static final int UNITS = 5;
    private static final int HONEST_PER_SECOND = 20;
    private static final long SPAN_MILLIS = 60_000;
    private static final int UNKNOWN = LIMITS.unknownTier();

    private final Map<Bytes32, Long> published = new HashMap<>();

    @Test
    @Tag("slow")
    void honestReceiptsStayPromptUnderATenfoldFloodOfFalseOnes() {
        long quiet = p99(0);
        long flooded = p99(10);
        System.out.printf("p99 of honest receipts: %d ms quiet, %d ms under a tenfold flood%n", quiet, flooded);
        assertThat(flooded).isLessThanOrEqualTo(2 * quiet);
    }

    /** Five hostile peers: two that are trusted, one distrusted, one unknown, and a new unknown one every ten seconds. */
    private long p99(int timesHonest) {
        Meeting meeting = new Meeting(timesHonest);
        GossipNetwork.Node friend = meeting.peer(1);
        meeting.proves(friend);
        List<GossipNetwork.Node> hostile =
                new ArrayList<>(List.of(meeting.peer(1), meeting.peer(2), meeting.peer(7), meeting.peer(UNKNOWN)));
        Set<Bytes32> honest = new HashSet<>();
        for (long at = 0; at < SPAN_MILLIS; at += 1_000 / HONEST_PER_SECOND) {
            if (at % 10_000 == 0) {
                hostile.add(meeting.peer(UNKNOWN));
            }
            for (int i = 0; i < timesHonest; i++) {
                meeting.pushFalse(hostile.get(meeting.network.random.nextInt(hostile.size())), 1);
            }
            honest.add(meeting.publishFrom(friend));
            meeting.network.run(1_000 / HONEST_PER_SECOND);
        }
        meeting.network.run(60_000);
        assertThat(meeting.near.delivered.keySet()).containsAll(honest);
        assertThat(friend).satisfies(node -> assertThat(meeting.near.penalties).doesNotContainKey(node.id));
        return GossipNetwork.percentile(meeting.latencies(honest), 0.99);
    }

    @Test
    void anHonestStrangerIsServedInItsTurnThoughOtherStrangersFlood() {
        long quiet = strangersP99(0);
        long flooded = strangersP99(10);
        System.out.printf("p99 of an honest stranger: %d ms quiet, %d ms flooded%n", quiet, flooded);
        assertThat(flooded).isLessThanOrEqualTo(2 * quiet);
    }

    private long strangersP99(int timesHonest) {
        Meeting meeting = new Meeting(100 + timesHonest);
        GossipNetwork.Node stranger = meeting.peer(UNKNOWN);
        List<GossipNetwork.Node> hostile =
                List.of(meeting.peer(UNKNOWN), meeting.peer(UNKNOWN), meeting.peer(UNKNOWN), meeting.peer(UNKNOWN));
        Set<Bytes32> honest = new HashSet<>();
        for (int second = 0; second < 60; second++) {
            hostile.forEach(peer -> meeting.pushFalse(peer, timesHonest));
            honest.add(meeting.publishFrom(stranger));
            meeting.network.run(1_000);
        }
        meeting.network.run(60_000);
        assertThat(meeting.near.delivered.keySet()).containsAll(honest);
        return GossipNetwork.percentile(meeting.latencies(honest), 0.99);
    }

    @Test
    void aFlooderCausesNoMoreWorkThanItsBurstAndRateOverTheFailureFactorAndOneBatch() {
        Meeting meeting = new Meeting(3);
        GossipNetwork.Node flooder = meeting.peer(UNKNOWN);
        for (int tick = 0; tick < SPAN_MILLIS / 100; tick++) {
            meeting.pushFalse(flooder, 20);
            meeting.network.run(100);
        }
        WorkBudget.Rate rate = LIMITS.verification().workOf(UNKNOWN);
        long earned = rate.burstUnits() + rate.unitsPerSecond() * SPAN_MILLIS / 1000;
        long bound = earned / LIMITS.verification().failureFactor()
                + (long) LIMITS.verification().strangerBatchItems() * UNITS;
        long units = (long) meeting.near.verifications * UNITS;
        System.out.printf("a flooder of 200 false receipts/s: %d units in a minute, at most %d%n", units, bound);
        assertThat(units).isBetween(1L, bound);
        assertThat(meeting.near.refusals).containsKeys("verification-budget", "source-disproved");
    }

    @Test
    void noBatchMixesAStrangersReceiptsWithAnybodyElses() {
        Meeting meeting = new Meeting(4);
        GossipNetwork.Node friend = meeting.peer(1);
        meeting.proves(friend);
        List<GossipNetwork.Node> strangers = List.of(meeting.peer(UNKNOWN), meeting.peer(UNKNOWN));
        // Only the batches of the node in the middle count, so its peers verify nothing.
        strangers.forEach(peer -> peer.host.kill());
        friend.host.kill();
        meeting.batches.clear();
        for (int i = 0; i < 20; i++) {
            strangers.forEach(meeting::publishFrom);
            meeting.publishFrom(friend);
        }
        meeting.network.run(60_000);
        assertThat(meeting.batches)
                .anySatisfy(batch -> assertThat(batch.tasks()).hasSizeGreaterThan(1));
        assertThat(meeting.batches).allSatisfy(batch -> {
            boolean ofStranger = batch.tasks().stream().anyMatch(task -> task.standing() == SourceClass.STRANGER);
            assertThat(batch.tasks().stream().map(task -> origin(task.item())).distinct())
                    .hasSizeLessThanOrEqualTo(ofStranger ? 1 : 2);
            assertThat(batch.tasks().stream()
                            .map(GossipEffect.Verify.Task::standing)
                            .distinct())
                    .hasSize(1);
        });
    }

    @Test
    void oneReceiptAloneIsVerifiedAtOnce() {
        Meeting meeting = new Meeting(5);
        Bytes32 own = meeting.publishFrom(meeting.near);
        assertThat(meeting.batches).hasSize(1);
        meeting.network.run(3);
        assertThat(meeting.near.delivered).containsKey(own);
    }

    @Test
    void aReceiptThatABusyStrangerBroughtFirstDoesNotWaitInItsLineOnceAFriendBringsIt() {
        Meeting meeting = new Meeting(6);
        GossipNetwork.Node friend = meeting.peer(1);
        meeting.proves(friend);
        GossipNetwork.Node busy = meeting.peer(UNKNOWN);
        GossipItem receipt = meeting.network.good(GossipKind.RECEIPT, 300, friend);
        for (int i = 0; i < 30; i++) {
            meeting.publishFrom(busy);
        }
        busy.transmit(meeting.near.id, new GossipFrame.Push(List.of(receipt), 0));
        meeting.network.run(LIMITS.delayMillis(UNKNOWN) + 10);
        assertThat(meeting.near.delivered).doesNotContainKey(receipt.id());
        friend.transmit(meeting.near.id, new GossipFrame.Push(List.of(receipt), 0));
        meeting.network.run(10 + 3);
        assertThat(meeting.near.delivered).containsKey(receipt.id());
    }

    private static int origin(GossipItem item) {
        return item.payload()[2];
    }

    /** One node whose peers do as the test says; the peers themselves verify nothing of one another. */
    private final class Meeting {
        final GossipNetwork network;
        final GossipNetwork.Node near;
        final List<GossipEffect.Verify> batches = new ArrayList<>();

        Meeting(long seed) {
            network = new GossipNetwork(seed);
            network.receiptUnits = UNITS;
            network.model = (batch, verdicts) -> {
                batches.add(batch);
                return millis(verdicts);
            };
            near = network.add(LIMITS);
        }

        GossipNetwork.Node peer(int tier) {
            GossipNetwork.Node peer = network.add(LIMITS);
            network.link(near, peer, 10);
            near.tell(new GossipInput.Tier(peer.id, tier));
            network.run(20);
            return peer;
        }

        /** A first receipt of its own passes the verifier, and the trusted peer is proven. */
        void proves(GossipNetwork.Node peer) {
            publishFrom(peer);
            network.run(5_000);
        }

        Bytes32 publishFrom(GossipNetwork.Node peer) {
            GossipItem item = network.good(GossipKind.RECEIPT, 300, peer);
            published.put(item.id(), network.now());
            if (peer == near) {
                network.publish(near, item);
            } else {
                peer.transmit(near.id, new GossipFrame.Push(List.of(item), 0));
            }
            return item.id();
        }

        void pushFalse(GossipNetwork.Node peer, int count) {
            for (int i = 0; i < count; i++) {
                GossipItem item = network.item(GossipKind.RECEIPT, 300, GossipNetwork.BAD, peer.index);
                peer.transmit(near.id, new GossipFrame.Push(List.of(item), 0));
            }
        }

        List<Long> latencies(Set<Bytes32> items) {
            return items.stream()
                    .map(id -> near.delivered.getOrDefault(id, Long.MAX_VALUE) - published.getOrDefault(id, 0L))
                    .sorted()
                    .toList();
        }

        private long millis(List<ItemVerdict> verdicts) {
            boolean allGood = verdicts.stream().allMatch(ItemVerdict.Valid.class::isInstance);
            long whole = verdicts.size() == 1 ? 3 : 2 + verdicts.size();
            int half = verdicts.size() / 2;
            return allGood || verdicts.size() == 1
                    ? whole
                    : whole + millis(verdicts.subList(0, half)) + millis(verdicts.subList(half, verdicts.size()));
        }
    }
}
