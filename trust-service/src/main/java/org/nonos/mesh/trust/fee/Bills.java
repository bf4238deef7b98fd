package org.nonos.mesh.trust.fee;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/** Money between two linked nodes: hands each event to the side of the bill that it is for. */
final class Bills {

    /** After which a bill that nobody is paying makes way for a new one. */
    private static final long LAPSE_MILLIS = 7 * 86_400_000L;

    private final BillTable bills = new BillTable();
    private final BillErrands errands;
    final Billing billing;
    final Paying paying;

    Bills(Optional<FeeSettings.Settlement> settings, Ledger ledger, FeeLinks links, RandomGenerator random) {
        this.errands = new BillErrands(
                bills, links, settings.filter(FeeSettings.Settlement::hasWallet).isPresent());
        this.billing = new Billing(settings, ledger, links, bills, errands, random);
        this.paying = new Paying(settings, ledger, bills, errands);
    }

    boolean restore(byte[] key, byte[] value) {
        return bills.restore(key, value);
    }

    /** Goes on with what the disk held. */
    void start(FeeStep step) {
        bills.newestFirst().forEach(bill -> errands.begin(bill, step));
    }

    void resume(NodeId peer, FeeStep step) {
        errands.resume(peer, step);
        billing.resume(peer, step);
    }

    /** An answer counts only while the bill is as it was when the wallet was asked. */
    void answered(Bill asked, WalletAnswer answer, FeeStep step) {
        bills.find(asked.id()).filter(asked::equals).ifPresent(bill -> {
            errands.answered(bill, answer instanceof WalletAnswer.Later, step);
            if (bill.incoming()) {
                paying.answered(bill, answer, step);
            } else {
                billing.answered(bill, answer, step);
            }
        });
    }

    Decoded<Bill> find(BillId id) {
        return bills.find(id)
                .map(Decoded::ok)
                .orElseGet(() -> Decoded.refused(
                        "unknown-bill", "This node knows no such bill. Run mesh fees to list the bills."));
    }

    void tick(FeeStep step) {
        errands.tick(step);
    }

    void lapse(FeeStep step) {
        bills.newestFirst().stream()
                .filter(bill -> !bill.isOver()
                        && !bill.isUnderWay()
                        && step.earliestMillis - bill.madeAtMillis() > LAPSE_MILLIS)
                .forEach(bill -> errands.moveOn(bill.in(Bill.State.LAPSED), step));
    }

    List<Bill> bills() {
        return bills.newestFirst();
    }

    boolean isWalletAway() {
        return errands.isWalletAway();
    }
}
