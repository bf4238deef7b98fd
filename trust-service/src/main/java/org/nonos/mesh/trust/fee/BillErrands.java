package org.nonos.mesh.trust.fee;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;

/**
 * What a bill waits for: an answer of the wallet, or of the peer. Either is asked again, after ever longer pauses, until the
 * bill moves on; so after a restart the stored state says all.
 */
final class BillErrands {

    private static final Backoff RETRIES = new Backoff(2_000, 3_600_000);

    private final BillTable bills;
    private final FeeLinks links;
    private final boolean hasWallet;
    private final Map<BillId, Errand> errands = new LinkedHashMap<>();
    private boolean walletAway;

    private static final class Errand {
        long pauseMillis = RETRIES.firstMillis();
        long dueAtMillis;
    }

    BillErrands(BillTable bills, FeeLinks links, boolean hasWallet) {
        this.bills = bills;
        this.links = links;
        this.hasWallet = hasWallet;
    }

    /** Stores the bill in a new state, and does what that asks for. */
    Bill moveOn(Bill bill, FeeStep step) {
        begin(bills.put(bill, step), step);
        return bill;
    }

    void begin(Bill bill, FeeStep step) {
        Errand errand = new Errand();
        errands.put(bill.id(), errand);
        run(bill, errand, step);
    }

    /** What goes to a peer that is back need not wait. */
    void resume(NodeId peer, FeeStep step) {
        Stream.of(true, false)
                .flatMap(incoming -> bills.current(peer, incoming).stream())
                .filter(bill -> message(bill).isPresent())
                .forEach(bill -> begin(bill, step));
    }

    private static Optional<FeeMessage> message(Bill bill) {
        if (bill.incoming()) {
            return bill.state() == Bill.State.CHECKING
                    ? Optional.of(new FeeMessage.Payment(bill.id(), bill.proof()))
                    : Optional.empty();
        }
        return bill.state() == Bill.State.OPEN
                ? Optional.of(new FeeMessage.Billed(bill.id(), bill.units(), bill.price(), bill.request()))
                : Optional.empty();
    }

    private void run(Bill bill, Errand errand, FeeStep step) {
        Optional<FeeMessage> message = message(bill);
        if (message.isPresent()) {
            links.send(bill.peer(), message.get(), step);
            pause(errand, step);
        } else if (hasWallet && (bill.isUnderWay() || bill.state() == Bill.State.DRAFTED)) {
            errand.dueAtMillis = FeeLink.NEVER;
            step.add(new FeeEffect.AskWallet(bill));
        } else {
            errands.remove(bill.id());
        }
    }

    private void pause(Errand errand, FeeStep step) {
        errand.dueAtMillis = step.steadyMillis + errand.pauseMillis;
        errand.pauseMillis = RETRIES.after(errand.pauseMillis);
        links.wakeAt(errand.dueAtMillis);
    }

    /** The wallet has answered, or has not. */
    void answered(Bill bill, boolean later, FeeStep step) {
        walletAway = later;
        Errand errand = errands.get(bill.id());
        if (later && errand != null) {
            pause(errand, step);
        }
    }

    void tick(FeeStep step) {
        new LinkedHashMap<>(errands).forEach((id, errand) -> {
            if (step.steadyMillis >= errand.dueAtMillis) {
                bills.find(id).ifPresentOrElse(bill -> run(bill, errand, step), () -> errands.remove(id));
            } else {
                links.wakeAt(errand.dueAtMillis);
            }
        });
    }

    boolean isWalletAway() {
        return walletAway && !errands.isEmpty();
    }
}
