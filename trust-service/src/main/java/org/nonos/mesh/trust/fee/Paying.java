package org.nonos.mesh.trust.fee;

import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The debtor's side of a bill. It is taken only at this node's price, for what this node has signed, and paid without the
 * operator only within the day's limit. A payment counts in this node's books at once, so that no debt is paid twice.
 */
final class Paying {

    private static final long DAY_MILLIS = 86_400_000;

    private final Optional<FeeSettings.Settlement> settlement;
    private final Ledger ledger;
    private final BillTable bills;
    private final BillErrands errands;

    Paying(Optional<FeeSettings.Settlement> settlement, Ledger ledger, BillTable bills, BillErrands errands) {
        this.settlement = settlement;
        this.ledger = ledger;
        this.bills = bills;
        this.errands = errands;
    }

    /** A creditor repeats its bill, so one that is beyond today's limit is looked at again. */
    void billed(NodeId peer, FeeMessage.Billed billed, FeeStep step) {
        Optional<Bill> bill = bills.find(billed.bill()).or(() -> take(peer, billed, step));
        bill.filter(it -> it.incoming() && it.peer().equals(peer) && it.state() == Bill.State.OPEN)
                .filter(it -> it.amount()
                        <= settlement.map(FeeSettings.Settlement::coinsADay).orElse(0L) - paidLately(step))
                .ifPresent(it -> {
                    Decoded<Bill> _ = pay(it, step);
                });
    }

    private Optional<Bill> take(NodeId peer, FeeMessage.Billed billed, FeeStep step) {
        Optional<Bill> current = bills.current(peer, true);
        boolean due = settlement
                        .map(FeeSettings.Settlement::price)
                        .filter(own -> own.isPaidAs(billed.price())
                                && own.amount() >= billed.price().amount())
                        .isPresent()
                && billed.price().of(billed.units()) > 0
                && billed.units() <= ledger.of(peer).firmDebt()
                && current.filter(Bill::isUnderWay).isEmpty();
        if (due) {
            current.ifPresent(old -> replace(old, step));
        }
        if (!due || !bills.makeRoom(step)) {
            step.refused("bill-unwanted");
            return Optional.empty();
        }
        return Optional.of(bills.put(
                new Bill(
                        billed.bill(),
                        peer,
                        true,
                        Bill.State.OPEN,
                        billed.units(),
                        billed.price(),
                        billed.request(),
                        "",
                        step.wallMillis,
                        0),
                step));
    }

    /** One that was never paid leaves no trace, so that a creditor cannot push others' bills out of the table. */
    private void replace(Bill old, FeeStep step) {
        if (old.proof().isEmpty()) {
            bills.remove(old, step);
        } else {
            errands.moveOn(old.in(Bill.State.LAPSED), step);
        }
    }

    private long paidLately(FeeStep step) {
        return bills.newestFirst().stream()
                .filter(bill -> bill.paidAtMillis() > step.earliestMillis - DAY_MILLIS)
                .mapToLong(Bill::amount)
                .sum();
    }

    Decoded<Bill> pay(Bill bill, FeeStep step) {
        if (!bill.incoming()) {
            return Decoded.refused("own-bill", "That bill is this node's own; the peer has to pay it.");
        }
        if (bill.isUnderWay() || bill.state() == Bill.State.PAID) {
            return Decoded.ok(bill);
        }
        if (bill.state() != Bill.State.OPEN) {
            return Decoded.refused(
                    "not-open", "That bill was refused or has lapsed; the peer's operator can make a new one.");
        }
        if (settlement.filter(FeeSettings.Settlement::hasWallet).isEmpty()) {
            return Decoded.refused(
                    "no-wallet",
                    "There is no wallet program; set mesh.trust.settlement.desk, or pay as the bill says.");
        }
        return bill.units() <= ledger.of(bill.peer()).firmDebt()
                ? Decoded.ok(errands.moveOn(bill.payingSince(step.wallMillis), step))
                : Decoded.refused("cleared", "This node no longer owes that much; nothing needs to be paid.");
    }

    void answered(Bill bill, WalletAnswer answer, FeeStep step) {
        switch (answer) {
            case WalletAnswer.Yes(String proof) -> {
                ledger.expect(bill.peer(), step, sums -> sums.plusSettled(bill.units()));
                errands.moveOn(bill.provedBy(proof), step);
            }
            case WalletAnswer.No _ -> errands.moveOn(bill.in(Bill.State.REFUSED), step);
            case WalletAnswer.Later _ -> {}
        }
    }

    void acquitted(NodeId peer, FeeMessage.Quittance quittance, FeeStep step) {
        bills.find(quittance.bill())
                .filter(bill -> bill.incoming() && bill.peer().equals(peer))
                .filter(bill -> bill.state() != Bill.State.PAID && bill.state() != Bill.State.PAYING)
                .ifPresent(bill -> {
                    if (quittance.paid() && bill.proof().isEmpty()) {
                        ledger.expect(peer, step, sums -> sums.plusSettled(bill.units()));
                    }
                    errands.moveOn(bill.in(quittance.paid() ? Bill.State.PAID : Bill.State.REFUSED), step);
                });
    }
}
