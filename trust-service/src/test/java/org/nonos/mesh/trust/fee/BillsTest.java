package org.nonos.mesh.trust.fee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Node 0 owes node 1. Their wallets keep to the contract: a repeated call gets the first answer. */
class BillsTest {

    private static final Price PRICE = new Price("cashu", "sat", 3_200);

    private final Map<BillId, String> paidOut = new HashMap<>();
    private final Map<String, BillId> redeemed = new HashMap<>();
    private FeeMesh mesh;
    private FeeMesh.Node debtor;
    private FeeMesh.Node creditor;

    @Test
    void halfTheCreditIsBilledAsARoundSumAndPaidByTheWallet() {
        owe(40_000, settings(PRICE, true, 100), settings(PRICE, true, 0));

        mesh.pass(30_000);

        assertThat(creditor.statement().bills())
                .extracting(Bill::state, Bill::units, Bill::amount)
                .containsExactly(tuple(Bill.State.PAID, 32_768L, 100L));
        assertPaidOnce();
        assertThat(creditor.account(debtor).creditGiven()).isEqualTo(65_536);
    }

    @Test
    void beyondTheDaysLimitABillWaitsForTheOperator() {
        owe(40_000, settings(PRICE, true, 99), settings(PRICE, true, 0));
        mesh.pass(600_000);
        assertThat(paidOut).isEmpty();

        BillId bill = debtor.statement().bills().getFirst().id();
        assertThat(debtor.<Decoded<Bill>>ask(ask -> new FeeInput.PayBill(bill, ask))
                        .isOk())
                .isTrue();
        mesh.pass(5_000);

        assertPaidOnce();
    }

    @Test
    void withoutWalletsABillIsMarkedPaidByItsMakerAlsoWhileTheDebtorIsAway() {
        owe(40_000, settings(PRICE, false, 0), settings(PRICE, false, 0));
        mesh.pass(30_000);
        Bill bill = debtor.statement().bills().getFirst();
        assertThat(bill.request()).isEqualTo("cash, on Tuesdays");
        assertThat(debtor.<Decoded<Bill>>ask(ask -> new FeeInput.MarkPaid(bill.id(), ask))
                        .refusalCode())
                .isEqualTo("not-own-bill");
        assertThat(debtor.<Decoded<Bill>>ask(ask -> new FeeInput.PayBill(bill.id(), ask))
                        .refusalCode())
                .isEqualTo("no-wallet");

        mesh.cut(debtor, creditor);
        for (int twice = 0; twice < 2; twice++) {
            assertThat(creditor.<Decoded<Bill>>ask(ask -> new FeeInput.MarkPaid(bill.id(), ask))
                            .isOk())
                    .isTrue();
        }
        mesh.circle().pass(5_000);

        assertThat(debtor.statement().bills()).extracting(Bill::state).containsExactly(Bill.State.PAID);
        assertThat(debtor.isOwedBy(creditor)).isEqualTo(32_768 - 40_000);
    }

    @ParameterizedTest
    @EnumSource(names = {"DRAFTED", "PAYING", "CHECKING"})
    void aNodeThatIsKilledBetweenTheWalletsWorkAndNotingItPaysAndIsPaidOnce(Bill.State state) {
        owe(40_000, settings(PRICE, true, 1_000), settings(PRICE, true, 0));
        FeeMesh.Node victim = state == Bill.State.PAYING ? debtor : creditor;
        victim.wallet = bill -> {
            if (bill.state() == state) {
                mesh.time.after(0, victim::kill);
            }
            return wallet(bill);
        };
        mesh.pass(30_000);
        assertThat(victim.host.isAlive()).isFalse();

        victim.wallet = this::wallet;
        victim.start();
        mesh.circle().pass(30_000);

        assertPaidOnce();
    }

    @Test
    void whileTheMintIsAwayNothingCountsAsPaid() {
        owe(40_000, settings(PRICE, true, 1_000), settings(PRICE, true, 0));
        creditor.wallet = bill -> bill.state() == Bill.State.CHECKING ? new WalletAnswer.Later() : wallet(bill);
        mesh.pass(120_000);
        assertThat(creditor.isOwedBy(debtor)).isEqualTo(40_000);
        assertThat(creditor.statement().walletAway()).isTrue();

        creditor.wallet = this::wallet;
        mesh.pass(300_000);

        assertPaidOnce();
        assertThat(creditor.statement().walletAway()).isFalse();
    }

    @Test
    void aTokenThatWasSpentIsRefused() {
        redeemed.put("token 0", new BillId(0, 0));
        owe(40_000, settings(PRICE, true, 1_000), settings(PRICE, true, 0));

        mesh.pass(600_000);

        assertThat(creditor.isOwedBy(debtor)).isEqualTo(40_000);
        assertThat(List.of(debtor, creditor))
                .flatExtracting(node -> node.statement().bills())
                .extracting(Bill::state)
                .containsExactly(Bill.State.REFUSED, Bill.State.REFUSED);
    }

    @Test
    void aPaymentInDisputeIsLeftOutOfLaterBills() {
        redeemed.put("token 0", new BillId(0, 0));
        owe(40_000, settings(PRICE, true, 1_000), settings(PRICE, true, 0));
        mesh.pass(60_000);
        mesh.serve(debtor, creditor, 10_000);
        mesh.pass(10_000);

        assertThat(creditor.<Decoded<Bill>>ask(ask -> new FeeInput.MakeBill(debtor.id(), ask))
                        .isOk())
                .isTrue();
        mesh.pass(30_000);

        assertThat(creditor.statement().bills().getFirst())
                .extracting(Bill::state, Bill::units)
                .containsExactly(Bill.State.PAID, 16_384L);
        assertThat(creditor.isOwedBy(debtor)).isEqualTo(50_000 - 16_384);
    }

    @Test
    void aCreditorThatKeepsTheMoneyAndBillsAgainOrAsksTooMuchGetsNothing() {
        owe(40_000, settings(PRICE, true, 1_000_000), settings(PRICE, true, 0));
        mesh.tap = (from, _, message) -> from == debtor || message instanceof FeeMessage.Billed;
        mesh.pass(30_000);
        creditor.say(
                debtor,
                new FeeMessage.Quittance(debtor.statement().bills().getFirst().id(), false));

        creditor.say(debtor, new FeeMessage.Billed(new BillId(1, 1), 32_768, PRICE, "again"));
        creditor.say(
                debtor, new FeeMessage.Billed(new BillId(1, 2), 4_096, new Price("cashu", "sat", 3_201), "dearer"));
        creditor.say(debtor, new FeeMessage.Billed(new BillId(1, 3), 4_096, new Price("cashu", "btc", 1_000), "other"));
        mesh.pass(30_000);

        assertThat(paidOut).hasSize(1);
        assertThat(debtor.refusals).containsExactly("bill-unwanted", "bill-unwanted", "bill-unwanted");
    }

    @Test
    void proofsAreNeverBilled() {
        owe(0, settings(PRICE, true, 1_000), settings(PRICE, true, 0));
        for (int cycle = 0; cycle < 20; cycle++) {
            debtor.tell(new FeeInput.Brought(creditor.id(), 64));
            mesh.pass(62_000);
        }

        assertThat(creditor.isOwedBy(debtor)).isEqualTo(1_280);
        assertThat(creditor.<Decoded<Bill>>ask(ask -> new FeeInput.MakeBill(debtor.id(), ask))
                        .refusalCode())
                .isEqualTo("too-little");
    }

    @Test
    void aProofOfPaymentIsInNoText() {
        Bill bill = new Bill(
                new BillId(1, 1),
                new NodeId(Bytes32.ZERO),
                true,
                Bill.State.CHECKING,
                1_024,
                PRICE,
                "",
                "secret",
                0,
                0);

        assertThat(List.of(
                                new FeeEffect.AskWallet(bill),
                                new FeeMessage.Payment(bill.id(), "secret"),
                                new WalletAnswer.Yes("secret"))
                        .toString())
                .doesNotContain("secret");
    }

    private static FeeSettings settings(Price price, boolean wallet, long coinsADay) {
        return new FeeSettings(
                true,
                true,
                0,
                true,
                Optional.of(new FeeSettings.Settlement(price, wallet, "cash, on Tuesdays", coinsADay, 5_000)));
    }

    private void owe(long units, FeeSettings ofDebtor, FeeSettings ofCreditor) {
        mesh = new FeeMesh(2, 1, number -> number == 0 ? ofDebtor : ofCreditor).circle();
        debtor = mesh.node(0);
        creditor = mesh.node(1);
        mesh.nodes.forEach(node -> node.wallet = this::wallet);
        mesh.serve(debtor, creditor, units);
    }

    private WalletAnswer wallet(Bill bill) {
        return switch (bill.state()) {
            case DRAFTED -> new WalletAnswer.Yes("request " + bill.id().hex());
            case PAYING -> new WalletAnswer.Yes(paidOut.computeIfAbsent(bill.id(), _ -> "token " + paidOut.size()));
            default ->
                redeemed.computeIfAbsent(bill.proof(), _ -> bill.id()).equals(bill.id())
                        ? new WalletAnswer.Yes("")
                        : new WalletAnswer.No();
        };
    }

    private void assertPaidOnce() {
        assertThat(paidOut).hasSize(1);
        assertThat(creditor.isOwedBy(debtor)).isEqualTo(40_000 - 32_768).isEqualTo(-debtor.isOwedBy(creditor));
        assertThat(debtor.statement().bills())
                .extracting(Bill::state, Bill::proof)
                .containsExactly(tuple(Bill.State.PAID, ""));
    }
}
