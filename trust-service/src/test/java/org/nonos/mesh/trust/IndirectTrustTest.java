package org.nonos.mesh.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.trust.Evidence;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.EvidenceKey;
import org.nonos.mesh.protocol.trust.EvidenceStatement;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Signed evidence of others, through a whole core. */
class IndirectTrustTest {

    private static final TrustSettings SETTINGS = TrustSettings.defaults();
    private static final int FRIEND = 1;
    private static final int SELF = 1_000;

    private final SimulatedMesh mesh = new SimulatedMesh(1, 3, SETTINGS, TrustLimits.defaults());
    private final SimulatedMesh.Node node = mesh.node(0);

    IndirectTrustTest() {
        node.observe(Nodes.id(FRIEND), EvidenceClass.RELAY, 10_000, 0);
    }

    @Test
    void aFriendsWordRaisesAStrangerWithinTheBoundUntilTheFriendIsCaught() {
        states(FRIEND, 2, EvidenceClass.RELAY, EvidenceStatement.MAX_COUNT, 0, 0);
        walk();
        TrustScore raised = node.score(Nodes.id(2));
        assertThat(raised).isEqualTo(TrustScore.unknown(Nodes.id(2)).plus(0.8 * SETTINGS.trustedFrom()));
        assertThat(raised.vouched()).isEqualTo(raised.score());
        assertThat(node.effects).contains(new TrustEffect.ScoreChanged(raised));
        assertThat(node.explain(Nodes.id(2)).reasons().getLast()).endsWith("adds 0.040.");

        node.observe(Nodes.id(FRIEND), EvidenceClass.PROOF, 0, 1);
        walk();
        assertThat(node.effects).contains(new TrustEffect.ScoreChanged(TrustScore.unknown(Nodes.id(2))));
    }

    @Test
    void aVouchIsCappedAndHalvesEveryHalfLife() {
        states(FRIEND, 2, EvidenceClass.RELAY, EvidenceStatement.MAX_COUNT, 0, 5);
        walk();

        assertThat(node.score(Nodes.id(2)).score()).isCloseTo(4 * 0.5 * 0.6 * 0.5 / 32, within(0.007));
    }

    @Test
    void strangersFreeWorkAndCaughtNodesRaiseNobodyAndSlanderLowersNobody() {
        states(9, 2, EvidenceClass.RELAY, 256, 0, 0);
        states(FRIEND, 3, EvidenceClass.PROOF, 9_000, 0, 0);
        states(FRIEND, 3, EvidenceClass.GOSSIP, 9_000, 0, 0);
        states(FRIEND, 4, EvidenceClass.RELAY, 256, 0, 0);
        states(4, 5, EvidenceClass.RELAY, 256, 0, 0);
        node.observe(Nodes.id(4), EvidenceClass.PROOF, 0, 1);
        states(FRIEND, 6, EvidenceClass.RELAY, 256, 0, 0);
        states(FRIEND, 6, EvidenceClass.PROOF, 0, 9_000, 0);
        node.observe(Nodes.id(6), EvidenceClass.RELAY, 10_000, 0);
        walk();

        assertThat(List.of(2, 3, 4, 5))
                .allMatch(number -> node.score(Nodes.id(number)).score() == 0);
        assertThat(node.score(Nodes.id(6)).score())
                .isEqualTo(node.score(Nodes.id(FRIEND)).score());
    }

    @Test
    void theScoreOfTheBeaconIsTheMeanOfTheFourStrongestVouches() {
        for (int issuer = 1; issuer <= 6; issuer++) {
            states(issuer, SELF, EvidenceClass.RELAY, EvidenceStatement.MAX_COUNT, 0, issuer - 1);
        }
        mesh.run(10_000);

        VouchedScore expected = VouchedScore.of((0.5 + 0.25 + 0.125 + 0.0625) / 4);
        assertThat(node.effects)
                .anyMatch(effect -> effect instanceof TrustEffect.AdvertiseRoot told
                        && told.score().equals(expected));
    }

    @Test
    void aClaimedScoreIsComputedAgainAndRaisesNobody() {
        states(FRIEND, 2, EvidenceClass.RELAY, EvidenceStatement.MAX_COUNT, 0, 0);
        states(9, 2, EvidenceClass.RELAY, EvidenceStatement.MAX_COUNT, 0, 0);

        node.give(new TrustInput.ScoreClaimed(Nodes.id(2), VouchedScore.of(0.9)));

        assertThat(node.explain(Nodes.id(2)).reasons())
                .contains("Its beacon claims 0.900; the evidence held here gives 0.250, that of trusted nodes 0.125.");
        assertThat(node.score(Nodes.id(2)).score()).isZero();
    }

    @Test
    void aNodeThatIsSeenButNotTrustedBeginsNoWalkButPassesOnAFriendsWord() {
        node.observe(Nodes.id(2), EvidenceClass.RELAY, 20, 0);
        states(2, 3, EvidenceClass.RELAY, EvidenceStatement.MAX_COUNT, 0, 0);
        walk();
        assertThat(node.score(Nodes.id(3)).score()).isZero();

        states(FRIEND, 2, EvidenceClass.RELAY, EvidenceStatement.MAX_COUNT, 0, 0);
        walk();
        assertThat(node.score(Nodes.id(3)).score()).isPositive();
    }

    private void walk() {
        mesh.run(3 * IndirectTrust.PAUSE_MILLIS);
    }

    private void states(int issuer, int subject, EvidenceClass what, long good, long bad, int halfLivesAgo) {
        long cycle = SETTINGS.cycles().cycleAt(mesh.nowMillis() - halfLivesAgo * SETTINGS.halfLifeMillis());
        EvidenceKey key = new EvidenceKey(Nodes.id(issuer), Nodes.id(subject), what);
        node.give(new TrustInput.GossipIn(Evidence.sign(
                        SampleRecords.evidence(key)
                                .windowStartCycle(cycle)
                                .cycle(cycle)
                                .positives(good)
                                .negatives(bad)
                                .build(),
                        Nodes.key(issuer))
                .encode()));
    }
}
