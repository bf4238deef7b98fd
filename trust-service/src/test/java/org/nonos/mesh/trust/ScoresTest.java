package org.nonos.mesh.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.Evidence;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.EvidenceKey;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Checks when scores are computed again, and what the other layers are told of them. */
class ScoresTest {
    private static final TrustSettings SETTINGS = TrustSettings.defaults();
    private static final long HALF_LIFE = SETTINGS.halfLifeMillis();
    private static final long START = 1_800_000_000_000L;
    private static final NodeId PEER = Nodes.id(1);

    private final OwnObservations observations = new OwnObservations(10, HALF_LIFE);
    private final EvidenceSet evidence = new EvidenceSet(TrustLimits.defaults());
    private final IndirectTrust indirect = new IndirectTrust(
            new Vouches(
                    evidence,
                    new Calendar(SETTINGS.cycles(), TrustLimits.defaults().futureCycles()),
                    HALF_LIFE),
            new Pace(() -> 2, 1),
            SETTINGS.trustedFrom(),
            new Random(1));
    private final Scores scores = new Scores(new Self(), observations, evidence, indirect, SETTINGS);
    private final Step out = new Step(List.of());

    /** Returns whether the observation is a reason to score the peer again. */
    private boolean observe(EvidenceClass what, long good, long bad) {
        Observation seen = new Observation(PEER, what, good, bad, "test");
        return scores.mayMove(seen, observations.add(seen, 1, START).reputation());
    }

    private TrustScore scoreAfter(EvidenceClass what, long good, long bad) {
        observe(what, good, bad);
        scores.refresh(PEER, START, out);
        return scores.of(PEER);
    }

    @ParameterizedTest
    @CsvSource({"28, 4", "29, 3", "130, 3", "131, 2", "182, 2", "183, 1", "233, 1", "234, 0"})
    void theTierFollowsTheScore(int units, int tier) {
        TrustScore score = scoreAfter(EvidenceClass.RELAY, units, 0);
        assertThat(score.score()).isCloseTo(0.5 * Math.pow(0.05, 1.0 / (units + 1)) * units / 256, within(1e-12));
        assertThat(score.tier()).isEqualTo(tier);
    }

    @Test
    void aCaughtPeerStaysDistrustedAndGetsNoCreditAfterARestart() {
        observe(EvidenceClass.PROOF, 0, 1);
        scores.begin(START);
        assertThat(scores.isDistrusted(PEER)).isTrue();
        assertThat(scores.scoreNow(PEER, START)).isNegative();
        assertThat(scores.count(TrustLevel.DISTRUSTED)).isEqualTo(1);
        assertThat(scores.count(TrustLevel.TRUSTED)).isZero();
    }

    @Test
    void gainsGatherUntilTheyMayBeAHundredthButALossCountsAtOnce() {
        scoreAfter(EvidenceClass.RELAY, 100, 0);
        assertThat(observe(EvidenceClass.RELAY, 5, 0)).isFalse();
        assertThat(observe(EvidenceClass.RELAY, 1, 0)).isTrue();
        scores.refresh(PEER, START, out);
        assertThat(observe(EvidenceClass.RELAY, 0, 1)).isTrue();
    }

    @Test
    void aSmallGainCountsAtOnceIfItMayMakeThePeerTrusted() {
        scoreAfter(EvidenceClass.RELAY, 27, 0);
        assertThat(observe(EvidenceClass.RELAY, 1, 0)).isFalse();
        assertThat(observe(EvidenceClass.RELAY, 1, 0)).isTrue();
    }

    @Test
    void creditFollowsGainsThatAreTooSmallToBeTold() {
        double small = scoreAfter(EvidenceClass.UPTIME, 1, 0).score();
        observe(EvidenceClass.UPTIME, 1, 0);
        assertThat(scores.scoreNow(PEER, START)).isGreaterThan(small);
        double large = scoreAfter(EvidenceClass.UPTIME, 100, 0).score();
        assertThat(scores.scoreNow(PEER, START)).isEqualTo(large);
    }

    @Test
    void eachChangeOfLevelIsCountedAndAForgottenPeerIsToldAsUnknown() {
        scoreAfter(EvidenceClass.RELAY, 100, 0);
        assertThat(scores.levelChanges()).isEqualTo(1);
        scoreAfter(EvidenceClass.RELAY, 100, 0);
        scores.forget(PEER, out);
        assertThat(scores.levelChanges()).isEqualTo(2);
        List<TrustEffect> told = new ArrayList<>();
        out.passTo(told::add);
        assertThat(told).endsWith(new TrustEffect.ScoreChanged(TrustScore.unknown(PEER)));
    }

    @Test
    void scoresFadeInSixtyFourSweepsForEachHalfLife() {
        scores.begin(START);
        TrustScore first = scoreAfter(EvidenceClass.RELAY, 100, 0);
        assertThat(scores.idleMillis(START + 1)).isEqualTo(HALF_LIFE / 64 - 1);
        scores.refreshSome(START + HALF_LIFE / 64, out);
        assertThat(scores.of(PEER).score()).isLessThan(first.score());
    }

    @Test
    void theFirstWalkWaitsForEvidenceToArrive() {
        Clocks now = Clocks.at(START);
        scores.weighOthers(Nodes.id(0), now, out);
        assertThat(indirect.nextMillis()).isEqualTo(now.steadyMillis() + IndirectTrust.PAUSE_MILLIS);
    }

    @Test
    void aScoreThatStaysZeroIsToldOnce() {
        scoreAfter(EvidenceClass.PROOF, 0, 1);
        scoreAfter(EvidenceClass.PROOF, 0, 1);
        List<TrustEffect> told = new ArrayList<>();
        out.passTo(told::add);
        assertThat(told).hasSize(1);
    }

    @Test
    void aFriendsWeakVouchAddsToCreditOnlyAfterThePause() {
        NodeId friend = Nodes.id(2);
        observations.add(new Observation(friend, EvidenceClass.RELAY, 10_000, 0, "test"), 1, START);
        scores.begin(START);
        double direct = scoreAfter(EvidenceClass.UPTIME, 1, 0).score();
        long cycle = SETTINGS.cycles().cycleAt(START);
        Evidence vouch = Evidence.sign(
                SampleRecords.evidence(new EvidenceKey(friend, PEER, EvidenceClass.RELAY))
                        .windowStartCycle(cycle)
                        .cycle(cycle)
                        .positives(5)
                        .build(),
                Nodes.key(2));
        evidence.merge(new EvidenceSlot.Held(vouch), _ -> 0, _ -> true);

        scores.weighOthers(Nodes.id(0), Clocks.at(START), out);
        assertThat(scores.scoreNow(PEER, START)).isEqualTo(direct);
        scores.weighOthers(Nodes.id(0), Clocks.at(START + IndirectTrust.PAUSE_MILLIS), out);
        assertThat(scores.scoreNow(PEER, START)).isStrictlyBetween(direct, 0.01);
    }
}
