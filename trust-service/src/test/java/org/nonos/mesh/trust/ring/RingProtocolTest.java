package org.nonos.mesh.trust.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.trust.ring.Bench.epoch;
import static org.nonos.mesh.trust.ring.Bench.id;
import static org.nonos.mesh.trust.ring.Bench.ring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.trust.TrustLevel;

class RingProtocolTest {

    private final Bench node = new Bench(1, 42);

    @Test
    void aYoungMeshHasARingWithinSecondsOfItsSecondKey() {
        node.knows(1);
        node.run(60_000);
        assertThat(node.rings()).isEmpty();

        node.knows(2);
        node.run(RingSettings.PROMPT_MILLIS + 1_000);

        assertThat(node.published).hasSize(1);
        assertThat(node.chosen().members()).extracting(RingView.Member::node).containsExactlyInAnyOrder(id(1), id(2));
        assertThat(node.chosen().cold()).isTrue();
        assertThat(node.disk).hasSize(1);
    }

    @Test
    void aRingOfFalseIdentitiesStopsNoProposalAndTheVerifiedGetTheirPlaces() {
        int[] verified = IntStream.range(1_480, 1_500).toArray();
        node.knowsUpTo(1_500).book.verified(inOwnNetworks(verified));
        node.offer(ring(epoch(), IntStream.range(2, 200).toArray()));
        node.run(2 * RingSettings.PATIENT_MILLIS);
        assertThat(node.chosen().members())
                .extracting(RingView.Member::node)
                .containsAll(inOwnNetworks(verified).networks().keySet())
                .contains(id(500));
    }

    @Test
    void aVerifiedNodeThatFloodedRingsLeaveOutProposesAfterTwoEpochs() {
        node.knowsUpTo(RingStatement.MAX_MEMBERS).book.verified(inOwnNetworks(Bench.upTo(20)));
        for (int passed = 0; passed < 2; passed++) {
            assertThat(node.published).isEmpty();
            node.offer(ring(epoch() + passed, IntStream.range(2, 200).toArray()));
            node.run((epoch() + passed + 1) * Bench.EPOCH_MILLIS - node.nowMillis);
        }
        node.offer(ring(epoch() + 2, IntStream.range(2, 200).toArray()));
        node.run(2 * RingSettings.PATIENT_MILLIS);
        assertThat(node.published).hasSize(1);
    }

    private static VerifiedNodes inOwnNetworks(int[] nodes) {
        return new VerifiedNodes(Arrays.stream(nodes).boxed().collect(Collectors.toMap(Bench::id, String::valueOf)));
    }

    @Test
    void aRingGrowsWithAYoungMeshOncePerThirtySeconds() {
        node.knows(1, 2);
        node.run(10_000);
        node.knows(3);
        node.run(10_000);
        node.knows(4);
        assertThat(node.published).hasSize(1);

        node.run(RingSettings.GROWTH_MILLIS);

        assertThat(node.published).hasSize(2);
        assertThat(node.chosen().members()).hasSize(4);
        assertThat(node.rings()).as("the smaller ring still verifies").hasSize(2);
        node.run(Bench.EPOCH_MILLIS / 4);
        assertThat(node.published).as("no reason for more").hasSize(2);
    }

    @Test
    void anEpochGetsOneRingInItsFirstQuarter() {
        node.knowsUpTo(4);
        node.run(10_000);
        long next = (epoch() + 1) * Bench.EPOCH_MILLIS;

        node.run(next - node.nowMillis);
        assertThat(node.published).hasSize(1);
        node.run(Bench.EPOCH_MILLIS / 4);
        assertThat(node.published).hasSize(2);
        assertThat(node.chosen().epoch()).isEqualTo(epoch() + 1);
        node.run(Bench.EPOCH_MILLIS / 2);
        assertThat(node.published).hasSize(2);
    }

    @Test
    void whereAnotherHasProposedThisNodeDoesNot() {
        node.knowsUpTo(3);
        node.offer(ring(epoch(), 2, 1, 3));
        node.run(Bench.EPOCH_MILLIS / 4);

        assertThat(node.published).isEmpty();
        assertThat(node.chosen().proposers()).containsExactly(id(2));
    }

    @Test
    void aRingWithoutItsOwnKeyDoesNotServeANode() {
        node.knowsUpTo(3);
        node.offer(ring(epoch(), 2, 3));
        node.run(10_000);

        assertThat(node.rings()).hasSize(2);
        assertThat(node.chosen().members()).hasSize(3);
    }

    @Test
    void withSixteenTrustedMembersARingIsWarmAndClaimsAThresholdOnceAllAre() {
        node.knowsUpTo(30);
        for (int i = 2; i <= 16; i++) {
            node.opinions.put(id(i), TrustLevel.TRUSTED);
        }
        node.run(10_000);

        assertThat(node.chosen().members()).hasSize(30);
        assertThat(node.chosen().cold()).isFalse();
        assertThat(node.chosen().thresholdThousandths()).isZero();

        IntStream.rangeClosed(17, 30).forEach(i -> node.opinions.put(id(i), TrustLevel.TRUSTED));
        node.run(Bench.EPOCH_MILLIS);
        assertThat(node.chosen().thresholdThousandths()).isEqualTo(50);
    }

    @Test
    void withFewerTheRingIsColdAndLeavesOutTheDistrusted() {
        node.knowsUpTo(30);
        for (int i = 2; i <= 15; i++) {
            node.opinions.put(id(i), TrustLevel.TRUSTED);
        }
        node.opinions.put(id(29), TrustLevel.DISTRUSTED);
        node.opinions.put(id(30), TrustLevel.DISTRUSTED);
        node.run(10_000);

        assertThat(node.chosen().members()).hasSize(28);
        assertThat(node.chosen().cold()).isTrue();
        assertThat(node.book.figures()).isEqualTo(new RingFigures(30, 1, 0, 28, true));
    }

    @Test
    void theLargestRingOfTheNewestEpochIsChosenWhoeverProposedIt() {
        node.knowsUpTo(4);
        node.offer(ring(epoch() - 1, 2, 1, 3, 4));
        assertThat(node.chosen().members()).hasSize(4);
        node.offer(ring(epoch(), 3, 1));
        assertThat(node.chosen().members()).hasSize(2);
        node.offer(ring(epoch(), 4, 1, 2));
        assertThat(node.chosen().members()).hasSize(3);
    }

    @Test
    void nodesWithTheSameRingsChooseAlikeWhicheverCameFirst() {
        RingRecord one = ring(epoch(), 1, 2, 3);
        RingRecord other = ring(epoch(), 2, 1, 4);
        Bench second = new Bench(2, 7);
        node.knowsUpTo(4);
        second.knowsUpTo(4);

        node.offer(one);
        node.offer(other);
        second.offer(other);
        second.offer(one);

        assertThat(node.chosen().root()).isEqualTo(second.chosen().root());
        assertThat(node.chosen().root())
                .isEqualTo(List.of(one, other).stream()
                        .map(record -> record.statement().ringRoot())
                        .min(Comparator.naturalOrder())
                        .orElseThrow());
    }

    @Test
    void aProposalWaitsForTheKeysOfItsMembers() {
        node.knows(1, 2);
        node.offer(ring(epoch(), 2, 1, 3));
        assertThat(node.rings()).isEmpty();
        assertThat(node.book.figures().waiting()).isEqualTo(1);

        node.knows(3);

        assertThat(node.chosen().members()).hasSize(3);
        assertThat(node.book.figures().waiting()).isZero();
    }

    @Test
    void acceptedRingsOutliveARestartThoughKeysDoNot() {
        node.knowsUpTo(3);
        node.offer(ring(epoch(), 2, 1, 3));
        List<RingView> before = node.rings();

        node.restart();

        assertThat(node.rings()).usingRecursiveComparison().isEqualTo(before);
        assertThat(node.chosen().members()).hasSize(3);
        assertThat(node.book.figures().keys()).isZero();
    }

    /** Receipts over the smaller one are verified all the same. */
    @Test
    void aRingThatItsProposerHasOutgrownMayComeAfterTheLargerOne() {
        node.knowsUpTo(5);
        node.offer(ring(epoch(), 2, 1, 3, 4));
        node.offer(ring(epoch(), 2, 1, 3));
        node.offer(ring(epoch(), 2, 1, 3));

        assertThat(node.rings()).hasSize(2);
        assertThat(node.refused).containsExactly("ring-known");
        assertThat(node.chosen().members()).hasSize(4);
        assertThat(node.rings().getLast().proposers())
                .as("nobody stands for the smaller one")
                .isEmpty();
        node.offer(ring(epoch(), 2, 1, 3, 4, 5));
        assertThat(node.chosen().members()).hasSize(5);
    }

    @Test
    void theSameMembersInANewEpochMakeTheSameRing() {
        node.knowsUpTo(3);
        node.offer(ring(epoch() - 1, 2, 1, 3));
        node.offer(ring(epoch(), 3, 1, 2));
        node.offer(ring(epoch() - 1, 3, 1, 2));

        assertThat(node.rings()).hasSize(1);
        assertThat(node.chosen().epoch()).isEqualTo(epoch());
        assertThat(node.refused).containsExactly("ring-known");
    }

    @Test
    void soManyRingsAreKeptAndTheChosenAndTheNewestAmongThem() {
        node.knowsUpTo(100);
        node.offer(ring(epoch() - 2, 2, 1));
        for (int i = 3; i < 93; i++) {
            node.offer(ring(epoch() - 1, i, i + 1, i + 2));
        }
        node.offer(ring(epoch(), 58, 59));

        assertThat(node.rings()).hasSize(RingSettings.MAX_ACCEPTED);
        assertThat(node.disk).hasSize(RingSettings.MAX_ACCEPTED);
        assertThat(node.chosen().members()).hasSize(2);
        assertThat(node.rings()).anyMatch(ring -> ring.epoch() == epoch());
    }

    @Test
    void aSecondKeyOfANodeIsIgnoredAndKeepsItOutOfRings() {
        node.knowsUpTo(3);
        ProofKey other = new ProofKey(
                new byte[ProofKey.COMMITMENT_BYTES],
                Bench.proofKey(id(3)).leaf(),
                Bench.proofKey(id(3)).binding());
        node.told(id(3), other);
        node.run(10_000);

        assertThat(node.refused).containsExactly("proof-key-changed");
        assertThat(node.chosen().members()).hasSize(2);
        node.offer(ring(epoch(), 2, 1, 3));
        assertThat(node.chosen().members())
                .as("others' rings go by the first key")
                .hasSize(3);
    }

    @Test
    void ofNodesThatClaimOneKeyOneIsInTheRingAndAllAnswerForIt() {
        node.knowsUpTo(3);
        node.told(id(9), Bench.proofKey(id(3)));
        node.run(10_000);

        assertThat(node.chosen().members()).hasSize(3);
        assertThat(node.book.ownersOf(Bench.proofKey(id(3)).commitment())).containsExactlyInAnyOrder(id(3), id(9));
    }

    @Test
    void aNodeWhoseKeyIsNotSignedProposesAgain() {
        RingProtocol book = new RingProtocol(Bench.SETTINGS, (who, key) -> true, node, new Random(3));
        List<RingEffect> effects = new ArrayList<>();
        book.identified(id(1), effects::add);
        book.keyTold(id(1), Bench.proofKey(id(1)), Clocks.at(Bench.START), effects::add);
        book.keyTold(id(2), Bench.proofKey(id(2)), Clocks.at(Bench.START), effects::add);
        int signs = 0;
        for (long now = Bench.START; now < Bench.START + 60_000; now += 1_000) {
            effects.clear();
            book.tick(Clocks.at(now), effects::add);
            if (effects.removeIf(RingEffect.Sign.class::isInstance)) {
                signs++;
                book.notSigned();
            }
        }
        assertThat(signs).isBetween(60 / 6, 60);
    }

    @Test
    void aRingEndsWhenNoReceiptOverItCanBePending() {
        node.knowsUpTo(3);
        RingRecord old = ring(epoch() - RingSettings.PAST_EPOCHS, 2, 3);
        node.offer(old);
        node.run(Bench.EPOCH_MILLIS / 2 - 1_000);
        assertThat(node.disk).containsKey(old.statement().ringRoot());

        node.run(1_000);
        assertThat(node.disk).doesNotContainKey(old.statement().ringRoot());
        assertThat(node.rings()).hasSize(1);
    }

    @Test
    void aRingStoredWithoutBindingsIsUsedAndItsKeysAreNotShownToPeers() {
        node.knowsUpTo(3).offer(ring(epoch(), 2, 1, 3));
        node.restart();
        RingView before = node.chosen();
        assertThat(node.book.keysOf(before.root(), List.of(id(2), id(9))))
                .isEqualTo(Map.of(id(2), Bench.proofKey(id(2))));

        node.disk.replaceAll((root, row) ->
                Arrays.copyOf(Arrays.copyOf(row, row.length - 3 * ProofKey.BINDING_BYTES), row.length));
        node.restart();
        assertThat(node.chosen())
                .usingRecursiveComparison()
                .ignoringFields("members.binding")
                .isEqualTo(before);
        assertThat(node.chosen().members())
                .allSatisfy(it -> assertThat(it.binding()).containsOnly(0));
        assertThat(node.book.keysOf(before.root(), List.of(id(2)))).isEmpty();
    }

    @Test
    void whoeverACrowdedRingLeavesOutWaitsForOneEpochAndNoLonger() {
        int[] crowd = Bench.upTo(RingSettings.CROWDED_MEMBERS);
        Bench newcomer = new Bench(crowd.length + 1, 1).knowsUpTo(crowd.length + 1);
        for (int epoch = 0; epoch < 2; epoch++) {
            assertThat(newcomer.published).isEmpty();
            newcomer.offer(Bench.ring(Bench.epoch() + epoch, crowd));
            newcomer.run(Bench.EPOCH_MILLIS);
        }

        assertThat(newcomer.published).hasSize(1);
    }

    @Test
    void amongMoreNodesThanARingHoldsOneRingAnEpochDoesThoughItsMembersAreStrangers() {
        int[] strangers =
                IntStream.range(2_000, 2_000 + RingSettings.CROWDED_MEMBERS).toArray();
        Bench bench = new Bench(1, 1).knowsUpTo(RingStatement.MAX_MEMBERS);
        Arrays.stream(strangers).forEach(bench::knows);
        bench.offer(Bench.ring(Bench.epoch(), strangers));
        Arrays.stream(strangers).forEach(number -> bench.book.keyGone(Bench.id(number)));

        bench.run(Bench.EPOCH_MILLIS / 2 - 1_000);
        assertThat(bench.published).isEmpty();

        bench.run(Bench.EPOCH_MILLIS);
        assertThat(bench.published).as("nobody else has made the next epoch's").hasSize(1);
    }

    @Test
    void whoKnowsFewerThanTheLastRingHasLeavesTheNextToOthersForOneEpoch() {
        int[] crowd = Bench.upTo(RingSettings.CROWDED_MEMBERS);
        Bench bench = new Bench(1, 1).knowsUpTo(crowd.length);
        bench.offer(Bench.ring(Bench.epoch(), crowd));
        IntStream.rangeClosed(100, crowd.length).forEach(number -> bench.book.keyGone(Bench.id(number)));

        bench.run(Bench.EPOCH_MILLIS * 3 / 2 - 1_000);
        assertThat(bench.published).isEmpty();

        bench.run(Bench.EPOCH_MILLIS / 2);
        assertThat(bench.published).as("the mesh has really shrunk").hasSize(1);
    }

    @Test
    void whoeverThisEpochsCrowdedRingLeavesOutProvesWithTheLastOne() {
        int[] all = Bench.upTo(RingSettings.CROWDED_MEMBERS + 60);
        Bench bench = new Bench(1, 1).knowsUpTo(all.length);
        RingRecord last = Bench.ring(Bench.epoch() - 1, all);
        bench.offer(last);
        bench.offer(Bench.ring(Bench.epoch(), Arrays.copyOfRange(all, 60, all.length)));

        bench.run(Bench.EPOCH_MILLIS / 2 - 1_000);

        assertThat(bench.published).isEmpty();
        assertThat(bench.chosen().root()).isEqualTo(last.statement().ringRoot());
    }

    @Test
    void aRingThatHasFoundNoRoomIsNotTakenFromPeersAgainInThatEpoch() {
        Bench bench = new Bench(1, 1).knowsUpTo(70);
        bench.run(1_000);
        List<RingRecord> rings = IntStream.range(2, 70)
                .mapToObj(proposer -> Bench.ring(Bench.epoch(), proposer, proposer + 1))
                .toList();
        rings.forEach(bench::offer);

        rings.forEach(ring -> bench.book.offered(
                ring.encode(),
                Bench.id(2),
                Clocks.at(bench.nowMillis),
                effect -> assertThat(effect).isInstanceOf(RingEffect.Refused.class)));

        assertThat(bench.book.takenFromPeers()).isZero();
        assertThat(bench.rings()).hasSize(RingSettings.MAX_ACCEPTED);
    }
}
