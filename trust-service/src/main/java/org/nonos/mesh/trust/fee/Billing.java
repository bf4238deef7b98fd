package org.nonos.mesh.trust.fee;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/** The creditor's side of a bill: made once a peer owes half of its credit, and taken off the debt once the money is there. */
final class Billing {

    private final Optional<FeeSettings.Settlement> settlement;
    private final Ledger ledger;
    private final FeeLinks links;
    private final BillTable bills;
    private final BillErrands errands;
    private final RandomGenerator random;

    Billing(
            Optional<FeeSettings.Settlement> settlement,
            Ledger ledger,
            FeeLinks links,
            BillTable bills,
            BillErrands errands,
            RandomGenerator random) {
        this.settlement = settlement;
        this.ledger = ledger;
        this.links = links;
        this.bills = bills;
        this.errands = errands;
        this.random = random;
    }

    /** Bills if it is time, or sees to it that there will be another look. */
    void look(FeeLink link, FeeStep step) {
        if (settlement.isEmpty()) {
            return;
        }
        boolean due = 2 * ledger.of(link.peer).firmClaim() >= link.creditGiven
                && sum(link.peer).isOk()
                && bills.current(link.peer, false).isEmpty();
        if (due && link.billAtMillis == FeeLink.NEVER) {
            link.billAtMillis =
                    step.steadyMillis + random.nextLong(settlement.get().waitMillis() + 1);
        }
        if (!due || step.steadyMillis >= link.billAtMillis) {
            link.billAtMillis = FeeLink.NEVER;
            if (due && !make(link.peer, step).isOk()) {
                step.refused("bills-full");
            }
        }
        links.wakeAt(link.billAtMillis);
    }

    private Decoded<Long> sum(NodeId peer) {
        if (settlement.isEmpty()) {
            return Decoded.refused(
                    "no-price", "This node takes no money; set mesh.trust.settlement.method, currency and price.");
        }
        Price price = settlement.get().price();
        Optional<FeeMessage.Terms> terms = links.partner(peer).map(link -> link.terms);
        if (terms.isEmpty()) {
            return Decoded.refused("not-linked", "There is no link with that node now, or it takes no part in fees.");
        }
        if (terms.get().prices().stream()
                .noneMatch(theirs -> theirs.isPaidAs(price) && theirs.amount() >= price.amount())) {
            return Decoded.refused(
                    "no-common-price", "That node has not agreed to this node's price, payment method and currency.");
        }
        long units = Credit.roundSum(ledger.of(peer).firmClaim());
        return price.of(units) > 0
                ? Decoded.ok(units)
                : Decoded.refused(
                        "too-little",
                        "That node owes less than 1,024 units, or less than one coin; proofs are never billed.");
    }

    /** In the place of one that is still open. */
    Decoded<Bill> make(NodeId peer, FeeStep step) {
        return sum(peer).then(units -> {
            FeeSettings.Settlement own = settlement.orElseThrow();
            Optional<Bill> current = bills.current(peer, false);
            if (current.filter(Bill::isUnderWay).isPresent()) {
                return Decoded.refused("under-way", "A payment of that node is being checked; wait for it.");
            }
            current.ifPresent(old -> errands.moveOn(old.in(Bill.State.LAPSED), step));
            if (!bills.makeRoom(step)) {
                return Decoded.refused(
                        "bills-full",
                        "This node has reached its limit of 1,024 open bills. Unpaid bills expire after a week.");
            }
            BillId id = new BillId(random.nextLong(), random.nextLong());
            Bill drafted =
                    new Bill(id, peer, false, Bill.State.DRAFTED, units, own.price(), "", "", step.wallMillis, 0);
            return Decoded.ok(errands.moveOn(own.hasWallet() ? drafted : drafted.asking(own.note()), step));
        });
    }

    /** Also for a bill that has lapsed: the money may have left before. */
    void payment(NodeId peer, FeeMessage.Payment payment, FeeStep step) {
        bills.find(payment.bill())
                .filter(bill -> !bill.incoming() && bill.peer().equals(peer))
                .ifPresent(bill -> {
                    switch (bill.state()) {
                        case OPEN, LAPSED -> errands.moveOn(bill.provedBy(payment.proof()), step);
                        case PAID, REFUSED -> acquit(bill, step);
                        case DRAFTED, PAYING, CHECKING -> {}
                    }
                });
    }

    void answered(Bill bill, WalletAnswer answer, FeeStep step) {
        boolean drafted = bill.state() == Bill.State.DRAFTED;
        switch (answer) {
            case WalletAnswer.Yes(String request) when drafted -> errands.moveOn(bill.asking(request), step);
            case WalletAnswer.Yes _ -> paid(bill, step);
            case WalletAnswer.No _ -> acquit(errands.moveOn(bill.in(Bill.State.REFUSED), step), step);
            case WalletAnswer.Later _ -> {}
        }
    }

    Decoded<Bill> markPaid(Bill bill, FeeStep step) {
        if (bill.incoming()) {
            return Decoded.refused(
                    "not-own-bill", "That bill is a peer's; only the node that made it can mark it paid.");
        }
        return Decoded.ok(bill.state() == Bill.State.PAID ? bill : paid(bill, step));
    }

    private Bill paid(Bill bill, FeeStep step) {
        ledger.receive(bill.units(), step);
        ledger.owe(bill.peer(), step, sums -> sums.plusSettled(bill.units()));
        Bill paid = errands.moveOn(bill.in(Bill.State.PAID), step);
        acquit(paid, step);
        return paid;
    }

    private void acquit(Bill bill, FeeStep step) {
        links.send(bill.peer(), new FeeMessage.Quittance(bill.id(), bill.state() == Bill.State.PAID), step);
    }

    /** The peer is back, and may have missed that its last bill was marked paid. */
    void resume(NodeId peer, FeeStep step) {
        bills.newestFirst().stream()
                .filter(bill -> !bill.incoming() && bill.peer().equals(peer))
                .findFirst()
                .filter(bill -> bill.state() == Bill.State.PAID)
                .ifPresent(bill -> acquit(bill, step));
    }
}
