package org.nonos.mesh.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.onion.cell.FareTerms;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.fee.FeeStance;

/** Node 0 pays for a circuit over 1, 2 and 3. */
class FaresTest {

    private static final long PLENTY = 1 << 24;
    private static final FareOrder ORDINARY = FareOrder.USUAL.at(1);

    private TestPlanes mesh = TestPlanes.withClearCells(4);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void eachHopOwesTheNextOneShareLessAndBothEndsCountTheSame(int fare) {
        mesh.takeFares(PLENTY);
        PaidStream stream = stream(ordered(fare, FareOrder.NO_LIMIT));
        stream.download(100);
        long[] before = {owed(0, 1), owed(1, 2), owed(2, 3)};

        assertThat(stream.download(320) + stream.upload(320)).isEqualTo(640);

        // An acknowledgement for every 32 cells.
        long share = 660L * Fares.units(fare);
        assertThat(new long[] {owed(0, 1) - before[0], owed(1, 2) - before[1], owed(2, 3) - before[2]})
                .containsExactly(3 * share, 2 * share, share);
        assertBothEndsAgree();
        assertThat(sum(0, 1, FareCount::spent)).isEqualTo(owed(0, 1));
        assertThat(sum(3, 2, FareCount::seeded)).isEqualTo(owed(2, 3));
        assertThat(sum(1, 2, FareCount::spent) + sum(2, 1, FareCount::seeded)).isZero();
    }

    @Test
    void aShortCircuitSendsNoFareCell() {
        mesh.takeFares(PLENTY);
        mesh.watch = (_, _, cell) -> assertThat(Cell.command(cell)).isNotEqualTo(CellCommand.FARE);

        assertThat(stream(ORDINARY).download(20)).isEqualTo(20);
    }

    /** It gives no credit. */
    @Test
    void aHopThatTakesNoFaresIsSentNoneAndTheOriginPaysOnlyAsFarAsItIsTaken() {
        mesh.takeFares(PLENTY);
        mesh.put(2, new ForwardingInput.Credit(new CreditLimit(mesh.ids.get(3), 0, 0, 0)));
        mesh.watch = (_, to, cell) -> assertThat(to.equals(mesh.ids.get(3)) && Cell.command(cell) == CellCommand.FARE)
                .isFalse();
        PaidStream stream = stream(ORDINARY);
        stream.download(100);
        long before = owed(0, 1);

        stream.download(320);

        assertThat(owed(0, 1) - before).isEqualTo(2 * 330);
        assertThat(owed(2, 3)).isZero();
        assertThat(paidHops()).isEqualTo(2);
        assertBothEndsAgree();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void whoseCreditIsUsedUpBecomesFreeTrafficAndPaysAgainOnceItHasMore(int creditor) {
        mesh.takeFares(PLENTY);
        mesh.put(creditor, new ForwardingInput.Credit(new CreditLimit(mesh.ids.get(creditor - 1), 500, 0, 0)));
        PaidStream stream = stream(ORDINARY);

        assertThat(stream.download(1_000)).isEqualTo(1_000);

        assertThat(owed(creditor - 1, creditor)).isBetween(500L, 550L);
        assertThat(paidHops()).isEqualTo(creditor - 1);
        assertBothEndsAgree();

        mesh.put(
                creditor,
                new ForwardingInput.Credit(new CreditLimit(mesh.ids.get(creditor - 1), PLENTY, 0, Long.MAX_VALUE)));
        mesh.pass(60_000);
        stream.download(100);

        assertThat(paidHops()).isEqualTo(3);
        assertBothEndsAgree();
        assertThat(mesh.of(0, ForwardingEffect.FareWithheld.class)).isEmpty();
    }

    @Test
    void aLimitAllowsForWhatWasEarnedSinceItsCount() {
        mesh.takeFares(PLENTY);
        PaidStream stream = stream(ORDINARY);
        stream.download(200);
        owed(0, 1);
        long mark = mesh.of(1, ForwardingEffect.Counted.class).stream()
                .map(ForwardingEffect.Counted::count)
                .filter(count -> count.earned() > 0)
                .toList()
                .getLast()
                .mark();
        long atMark = owed(0, 1);
        stream.download(200);

        mesh.put(1, new ForwardingInput.Credit(new CreditLimit(mesh.ids.get(0), 1_000, 0, mark)));
        stream.download(1_000);

        assertThat(owed(0, 1) - atMark).isBetween(1_000L, 1_050L);
    }

    @Test
    void theCircuitsOfOneOrderShareItsLimit() {
        mesh.takeFares(PLENTY);
        FareOrder order = ordered(2, 20_000);
        PaidStream first = stream(order);
        PaidStream second = new PaidStream(mesh, 0, 2, order, 2, 1, 3);

        assertThat(first.download(900) + second.download(2_000) + first.download(500))
                .isEqualTo(3_400);

        assertThat(owed(0, 1)).isPositive();
        assertThat(owed(0, 1) + owed(0, 2)).isBetween(15_000L, 20_000L);
    }

    @Test
    void anOrdinaryCircuitStopsPayingWhenThePurseIsEmpty() {
        mesh.takeFares(PLENTY);
        PaidStream stream = stream(ORDINARY);
        stream.download(200);

        mesh.put(0, new ForwardingInput.Stance(new FeeStance(1, 0)));
        stream.download(20);
        long[] before = {owed(0, 1), owed(2, 3)};
        stream.download(200);

        assertThat(new long[] {owed(0, 1), owed(2, 3)}).containsExactly(before).doesNotContain(0);
        assertBothEndsAgree();
    }

    @Test
    void whileTrustIsAwayAHopTakesNothing() {
        mesh.takeFares(PLENTY);
        PaidStream stream = stream(ORDINARY);
        stream.download(200);

        mesh.put(2, new ForwardingInput.Stance(FeeStance.OFF));

        assertThat(stream.download(200)).isEqualTo(200);
        assertThat(paidHops()).isEqualTo(1);
    }

    @Test
    void aHopThatKeepsTheFareIsFoundWithinHalfACycle() {
        mesh.takeFares(PLENTY);
        mesh.tamper = (from, to, cell) ->
                !(from.equals(mesh.ids.get(1)) && to.equals(mesh.ids.get(2)) && Cell.command(cell) == CellCommand.FARE);
        PaidStream stream = stream(ORDINARY);
        stream.download(100);

        mesh.pass(31_000);
        stream.download(20);
        long lost = owed(0, 1);
        mesh.pass(120_000);
        stream.download(200);

        assertThat(mesh.of(0, ForwardingEffect.FareWithheld.class)).hasSize(1);
        assertThat(owed(0, 1)).isEqualTo(lost).isPositive();
    }

    @Test
    void aFareThatTheOriginHasNotSetEndsTheCircuit() {
        mesh.takeFares(PLENTY);
        PaidStream stream = stream(FareOrder.FREE);
        long id = mesh.idOn(1, 2, () -> stream.upload(1));
        // The guard has made the offer, and so expects the answer.
        mesh.tamper = (_, _, cell) -> Cell.command(cell) != CellCommand.FARE;

        mesh.inject(
                1, 2, ControlBody.fareCell(id, new ControlBody.Fare(ControlBody.Fare.What.OFFER, new FareTerms(3, 1))));

        assertThat(mesh.of(0, ForwardingEffect.CircuitClosed.class))
                .extracting(ForwardingEffect.CircuitClosed::end)
                .containsExactly(CircuitEnd.PROTOCOL);
    }

    @ParameterizedTest
    @EnumSource(ControlBody.Fare.What.class)
    void aHopCannotMakeTheOneBeforeItPay(ControlBody.Fare.What what) {
        mesh.takeFares(PLENTY);
        PaidStream stream = stream(FareOrder.FREE);
        long id = mesh.idOn(2, 1, () -> stream.download(1));
        FareTerms terms = what == ControlBody.Fare.What.STOP ? FareTerms.NONE : new FareTerms(3, 5);

        mesh.inject(2, 1, ControlBody.fareCell(id, new ControlBody.Fare(what, terms)));

        assertThat(mesh.of(1, ForwardingEffect.Penalise.class))
                .extracting(ForwardingEffect.Penalise::reason)
                .containsExactly("fare-unexpected");
        assertThat(owed(1, 2)).isZero();
    }

    @Test
    void offersWithoutEndCloseTheCircuit() {
        mesh.takeFares(PLENTY);
        mesh.build(1, 1);
        long id = mesh.idOn(0, 1, () -> mesh.openStream(1, 1));
        mesh.tamper = (_, _, _) -> false;

        for (int i = 0; i < 21; i++) {
            assertThat(mesh.plane(1).relayedCircuits()).isOne();
            mesh.inject(
                    0,
                    1,
                    ControlBody.fareCell(id, new ControlBody.Fare(ControlBody.Fare.What.OFFER, new FareTerms(1, 1))));
        }

        assertThat(mesh.plane(1).relayedCircuits()).isZero();
    }

    @Test
    void aRelayThatAsksMorePassesTheFareOnWithoutPrecedence() {
        mesh.takeFares(PLENTY);
        mesh.put(2, new ForwardingInput.Stance(new FeeStance(2, 0)));

        stream(ORDINARY).download(100);

        assertThat(paidHops()).isEqualTo(3);
        assertThat(mesh.of(2, ForwardingEffect.KeepQueueShort.class)).isEmpty();
        assertThat(mesh.of(1, ForwardingEffect.KeepQueueShort.class)).hasSize(2);
    }

    @Test
    void paidCellsThatWaitAreReported() {
        mesh.takeFares(PLENTY);
        PaidStream stream = stream(ORDINARY);
        stream.download(100);
        assertThat(sum(2, 1, count -> count.congested() ? 1 : 0)).isZero();

        mesh.blocked.add(mesh.ids.get(2) + " " + mesh.ids.get(1));
        stream.download(10);
        mesh.passWithoutTicks(101);
        mesh.blocked.clear();
        mesh.put(2, new ForwardingInput.LinkWritable(mesh.ids.get(1)));

        assertThat(sum(2, 1, count -> count.congested() ? 1 : 0)).isOne();
    }

    /** Credit, purse and direction change at random while cells flow and keys change; the first run has real ones. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    @Tag("slow")
    void bothEndsAgreeOverAnySchedule(int seed) {
        mesh = seed == 1 ? new TestPlanes(4) : mesh;
        Random random = new Random(seed);
        mesh.takeFares(PLENTY);
        PaidStream stream = stream(ORDINARY);

        for (int round = 0; round < 25; round++) {
            int creditor = 1 + random.nextInt(3);
            long credit = random.nextInt(3) == 0 ? random.nextInt(400) : PLENTY;
            mesh.put(
                    creditor,
                    new ForwardingInput.Credit(new CreditLimit(mesh.ids.get(creditor - 1), credit, 0, Long.MAX_VALUE)));
            mesh.put(0, new ForwardingInput.Stance(new FeeStance(1, random.nextInt(6) == 0 ? 0 : 1)));
            assertThat(random.nextBoolean() ? stream.download(90) : stream.upload(90))
                    .isEqualTo(90);
            mesh.pass(random.nextInt(20_000));
        }

        assertThat(owed(2, 3)).isPositive();
        assertBothEndsAgree();
        assertThat(mesh.of(0, ForwardingEffect.FareWithheld.class)).isEmpty();
    }

    private PaidStream stream(FareOrder order) {
        return new PaidStream(mesh, 0, 1, order, 1, 2, 3);
    }

    private static FareOrder ordered(int fare, long atMost) {
        return new FareOrder(fare, atMost, 7);
    }

    private int paidHops() {
        mesh.pass(11_000);
        return mesh.of(0, ForwardingEffect.CircuitUse.class).getLast().paidHops();
    }

    private void assertBothEndsAgree() {
        for (int node = 0; node < 3; node++) {
            assertThat(sum(node + 1, node, FareCount::earned))
                    .as("link behind node " + node)
                    .isEqualTo(owed(node, node + 1));
        }
    }

    private long owed(int by, int to) {
        return sum(by, to, FareCount::owed);
    }

    private long sum(int node, int peer, ToLongFunction<FareCount> part) {
        mesh.pass(2_000);
        return mesh.of(node, ForwardingEffect.Counted.class).stream()
                .map(ForwardingEffect.Counted::count)
                .filter(count -> count.peer().equals(mesh.ids.get(peer)))
                .mapToLong(part)
                .sum();
    }
}
