package org.nonos.mesh.trust.fee;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Hashes;

class AccountsTest {

    private final FeeMesh mesh = new FeeMesh(2).circle();
    private final FeeMesh.Node a = mesh.node(0);
    private final FeeMesh.Node b = mesh.node(1);

    @Test
    void muchIsCoveredByAChequeAtOnceAndLittleWithinSeconds() {
        mesh.serve(a, b, 4_096);
        mesh.pass(100);
        assertThat(b.isOwedBy(a)).isEqualTo(4_096);

        mesh.serve(a, b, 10);
        mesh.pass(1_000);
        assertThat(b.account(a).uncovered()).isEqualTo(10);
        mesh.pass(6_000);
        assertThat(b.isOwedBy(a)).isEqualTo(4_106).isEqualTo(-a.isOwedBy(b));
        assertThat(b.mayEarn(a)).isEqualTo(65_536 - 4_106);
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "0, 16384", "0.0002, 16384", "0.003, 32768", "0.004, 65536", "1, 65536"})
    void creditFollowsTheScore(double score, long credit) {
        b.scores = _ -> score;
        b.tell(new FeeInput.Scored(a.id()));
        mesh.pass(100);

        assertThat(b.mayEarn(a)).isEqualTo(credit).isEqualTo(a.account(b).creditGot());
    }

    @Test
    void creditGrowsByWhatIsRepaidInService() {
        for (int round = 0; round < 2; round++) {
            mesh.serve(a, b, 32_768);
            mesh.serve(b, a, 32_768);
        }
        mesh.pass(100);

        assertThat(b.account(a).creditGiven()).isEqualTo(131_072);
    }

    @ParameterizedTest
    @CsvSource({"0.5, 67108864", "0, 4194304"})
    void allPeersTogetherOweNoMoreThanTheTotal(double score, long total) {
        b.scores = _ -> score;
        long lent = 0;
        for (int peer = 0; peer < 1_030; peer++) {
            NodeId id = new NodeId(Hashes.sha256(new ByteWriter().u32(peer).toArray()));
            b.tell(new FeeInput.LinkUp(id));
            b.tell(new FeeInput.FrameIn(id, FeeMessage.TERMS, new FeeMessage.Terms(false, 0, List.of()).encode()));
            mesh.pass(3);
            long units = b.limits.containsKey(id) ? b.limits.get(id).mayEarn() : 0;
            b.tell(new FeeInput.Counted(new FareCount(id, units, units, 0, 0, 0, false)));
            lent += units;
        }

        assertThat(lent).isEqualTo(total);
    }

    @Test
    void debtsFadeByHalfInThirtyDaysAtBothEnds() {
        mesh.serve(a, b, 30_000);

        mesh.pass(30 * FeeMesh.DAY_MILLIS + 7_200_000);

        assertThat(b.isOwedBy(a)).isBetween(14_900L, 15_400L).isEqualTo(-a.isOwedBy(b));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNodeThatComesBackFromAnOldBackupGetsItsBalanceFromItsPeer(int restored) {
        mesh.serve(a, b, 5_000);
        mesh.pass(1_000);
        List<Write> backup = mesh.node(restored).disk.rows();
        for (int round = 0; round < 5; round++) {
            mesh.serve(a, b, 20_000);
            mesh.serve(b, a, 19_000);
            mesh.pass(6_000);
        }

        mesh.node(restored).kill();
        mesh.node(restored).disk.restore(backup);
        mesh.node(restored).start();
        mesh.circle().pass(6_000);

        assertThat(b.isOwedBy(a)).isEqualTo(10_000).isEqualTo(-a.isOwedBy(b));
    }

    @Test
    void aTrustLayerThatStartsAgainOverAStandingLinkIsToldTheTermsAgain() {
        a.host.kill();
        a.start();
        a.tell(new FeeInput.LinkUp(b.id()));
        mesh.pass(200);

        assertThat(a.account(b).creditGot()).isEqualTo(65_536);
    }

    @Test
    void forgedAndMisdirectedChequesCountForNothing() {
        Sums much = Sums.NONE.plusCarried(9_999);

        a.say(
                b,
                new FeeMessage.ShownCheque(
                        new Cheque.Statement(b.id(), a.id(), FeeMesh.REALM, much, Sums.NONE).signedBy(a.key)));
        a.say(
                b,
                new FeeMessage.ShownCheque(
                        new Cheque.Statement(a.id(), b.id(), FeeMesh.REALM + 1, much, Sums.NONE).signedBy(a.key)));
        a.say(
                b,
                new FeeMessage.ShownCheque(
                        new Cheque.Statement(a.id(), a.id(), FeeMesh.REALM, much, Sums.NONE).signedBy(a.key)));
        mesh.pass(200);

        assertThat(b.isOwedBy(a)).isZero();
        assertThat(b.penalties).containsExactly("trust-forged", "trust-forged", "trust-forged");
    }

    @Test
    void aHugeChequeFillsNeitherThePurseNorTheTotal() {
        mesh.serve(a, b, 1);
        a.say(
                b,
                new FeeMessage.ShownCheque(
                        new Cheque.Statement(a.id(), b.id(), FeeMesh.REALM, Sums.NONE.plusCarried(Sums.MOST), Sums.NONE)
                                .signedBy(a.key)));
        mesh.pass(200);

        assertThat(b.isOwedBy(a)).isEqualTo(Sums.MOST);
        assertThat(b.statement().purse()).isEqualTo(65_537);
    }

    @Test
    void aNodeSpendsOnceItHasEarnedAndAheadAsMuchAgain() {
        assertThat(a.stance).isEqualTo(new FeeStance(1, 0));

        mesh.serve(b, a, 1_000);
        mesh.serve(a, b, 1_999);
        mesh.pass(10);
        assertThat(a.stance.usualFare()).isOne();

        mesh.serve(a, b, 1);
        mesh.pass(10);
        assertThat(a.stance.usualFare()).isZero();
    }

    @Test
    void receiptsEarnATrustedBringerOneUnitEachAndSixtyFourInACycle() {
        IntStream.range(0, 10).forEach(_ -> a.tell(new FeeInput.Brought(b.id(), 10)));
        mesh.pass(62_000);

        assertThat(b.isOwedBy(a)).isEqualTo(64);
        assertThat(b.statement().total()).isEqualTo(new Earned(0, 0, 64, 0, 0));
        assertThat(a.statement().hours().values()).containsExactly(new Earned(0, 0, 0, 0, 64));
    }

    @Test
    void aPeerWithoutAScoreSeesItsFirstReceiptsEarnWithinSecondsAndDoesNotBeginToSpend() {
        FeeMesh strangers = star(1);
        FeeMesh.Node relay = strangers.node(1);

        strangers.node(0).tell(new FeeInput.Brought(relay.id(), 6));
        strangers.pass(7_000);

        assertThat(relay.statement().total()).isEqualTo(new Earned(0, 0, 6, 0, 0));
        assertThat(relay.statement().purse()).isZero();
    }

    @Test
    void untrustedPeersTogetherEarnNoMoreThanOneTrustedPeer() {
        FeeMesh strangers = star(6);
        FeeMesh.Node payer = strangers.node(0);
        List<FeeMesh.Node> relays = strangers.nodes.subList(1, 7);

        relays.forEach(relay -> payer.tell(new FeeInput.Brought(relay.id(), 100)));
        strangers.pass(62_000);
        assertThat(relays).map(relay -> relay.isOwedBy(payer)).containsExactly(16L, 16L, 16L, 16L, 0L, 0L);

        for (int cycle = 0; cycle < 1_100; cycle++) {
            relays.forEach(relay -> payer.tell(new FeeInput.Brought(relay.id(), 100)));
            strangers.pass(60_000);
        }
        assertThat(payer.statement().total().spentOnProofs()).isEqualTo(Credit.FIRST_UNITS);
    }

    @Test
    void aPeerWithoutAScoreCannotOpenAnAccountWithALargeChequeOrOneForCells() {
        FeeMesh strangers = star(1);
        FeeMesh.Node creditor = strangers.node(0);
        FeeMesh.Node debtor = strangers.node(1);

        for (Sums sums : List.of(Sums.NONE.plusProofs(Credit.LEAST_SUM), Sums.NONE.plusCarried(1))) {
            Cheque.Statement said = new Cheque.Statement(debtor.id(), creditor.id(), FeeMesh.REALM, sums, Sums.NONE);
            debtor.say(creditor, new FeeMessage.ShownCheque(said.signedBy(debtor.key)));
        }
        strangers.pass(200);

        assertThat(creditor.refusals).containsExactly("cheque-unwanted", "cheque-unwanted");
        assertThat(creditor.isOwedBy(debtor)).isZero();
    }

    @Test
    void aDistrustedPeerEarnsNothingForReceipts() {
        a.scores = _ -> -1;
        a.tell(new FeeInput.Scored(b.id()));

        a.tell(new FeeInput.Brought(b.id(), 6));

        assertThat(a.statement().total().spentOnProofs()).isZero();
    }

    /** Links the first node with so many others. Nobody has a score for anybody. */
    private static FeeMesh star(int others) {
        FeeMesh star = new FeeMesh(1 + others);
        star.nodes.forEach(node -> node.scores = _ -> 0);
        star.nodes.subList(1, 1 + others).forEach(node -> star.link(star.node(0), node));
        star.pass(200);
        return star;
    }

    @Test
    void theLowestFareRisesAfterATenthOfAnHourOfWaitingAndFallsAfterACalmDay() {
        for (int second = 0; second < 360; second++) {
            assertThat(b.stance.lowestFare()).isOne();
            b.tell(new FeeInput.Counted(new FareCount(a.id(), 1, 0, 0, 0, 0, true)));
            mesh.pass(1_000);
        }
        b.kill();
        b.start();
        mesh.pass(FeeMesh.DAY_MILLIS - 60_000);
        assertThat(b.stance.lowestFare()).isEqualTo(2);

        mesh.pass(7_200_000);
        assertThat(b.stance.lowestFare()).isOne();
    }

    @Test
    void aNodeThatIsSwitchedOffSaysNothingAndIsGivenNoCredit() {
        FeeMesh mixed = new FeeMesh(2, 1, number -> number == 0 ? FeeSettings.OFF : FeeSettings.DEFAULT);
        List<FeeMessage> said = new ArrayList<>();
        mixed.tap = (_, _, message) -> said.add(message);

        mixed.circle().node(1).tell(new FeeInput.Brought(mixed.node(0).id(), 1));
        mixed.pass(120_000);

        assertThat(said).containsExactly(new FeeMessage.Terms(true, 65_536, List.of()));
        assertThat(mixed.node(1).limits).isEmpty();
        assertThat(mixed.node(0).stance).isEqualTo(FeeStance.OFF);
    }
}
