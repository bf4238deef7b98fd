package org.nonos.mesh.trust.fee;

import java.util.Optional;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.identity.NodeId;

/** Signs what this node owes, and takes what peers have signed. */
final class Cheques {

    private static final int FORGED_WEIGHT = 20;

    /** Between two for one peer; half of what the peer admits. */
    private static final long APART_MILLIS = 250;

    /** For fewer units than {@link Fares#CHEQUE_UNITS}. */
    private static final long SMALL_MILLIS = 5_000;

    private final Ledger ledger;
    private final FeeLinks links;
    private final Earnings earnings;
    private final FeeCore.Standings standings;
    private final long realm;
    private final long cycleMillis;

    Cheques(
            Ledger ledger,
            FeeLinks links,
            Earnings earnings,
            FeeCore.Standings standings,
            long realm,
            long cycleMillis) {
        this.ledger = ledger;
        this.links = links;
        this.earnings = earnings;
        this.standings = standings;
        this.realm = realm;
        this.cycleMillis = cycleMillis;
    }

    /** The peer gets its last cheque back, in case it has lost its accounts. */
    void begin(FeeLink link, FeeStep step) {
        Cheque held = ledger.of(link.peer).cheque;
        if (held != null) {
            step.send(link.peer, new FeeMessage.ShownCheque(held));
        }
    }

    /** Signs if it is time, or sees to it that there will be another look. */
    void look(NodeId self, FeeLink link, FeeStep step) {
        Account account = ledger.of(link.peer);
        long uncovered = account.own.total() - link.chequed.total();
        if (uncovered <= 0 || link.signing) {
            return;
        }
        boolean proofsOnly = uncovered == account.own.proofs() - link.chequed.proofs();
        boolean mayWaitACycle = proofsOnly && link.chequed.total() > 0;
        long waitMillis =
                uncovered >= Fares.CHEQUE_UNITS ? 0 : mayWaitACycle ? cycleMillis : Math.min(SMALL_MILLIS, cycleMillis);
        link.chequeAtMillis = Math.max(
                link.chequedAtMillis + APART_MILLIS, Math.min(link.chequeAtMillis, step.steadyMillis + waitMillis));
        if (step.steadyMillis < link.chequeAtMillis) {
            links.wakeAt(link.chequeAtMillis);
            return;
        }
        link.signing = true;
        link.chequeAtMillis = FeeLink.NEVER;
        step.add(new FeeEffect.Sign(new Cheque.Statement(self, link.peer, realm, account.own, account.theirs())));
    }

    void signed(FeeLink link, Optional<Cheque> cheque, FeeStep step) {
        link.signing = false;
        link.chequedAtMillis = step.steadyMillis + (cheque.isPresent() ? 0 : SMALL_MILLIS);
        cheque.ifPresent(it -> {
            link.chequed = it.statement().sums;
            step.send(link.peer, new FeeMessage.ShownCheque(it));
        });
        step.touched.add(link.peer);
    }

    void arrived(NodeId self, FeeLink link, Cheque cheque, FeeStep step) {
        Cheque.Statement said = cheque.statement();
        Account account = ledger.of(link.peer);
        boolean own = said.debtor.equals(self);
        boolean fits = said.realm == realm
                && said.debtor.equals(own ? self : link.peer)
                && said.creditor.equals(own ? link.peer : self);
        if (fits && (own ? account.own : account.signed()).covers(said.sums)) {
            return;
        }
        if (!link.cheques.take(step.steadyMillis) || !own && !isWanted(link, said.sums)) {
            step.refused("cheque-unwanted");
        } else if (!fits || !cheque.isGenuine()) {
            step.refused("bad-signature");
            step.add(new FeeEffect.Penalise(link.peer, "trust-forged", FORGED_WEIGHT));
        } else if (own) {
            ledger.change(link.peer, step, lost -> {
                lost.own = lost.own.max(said.sums);
                lost.counted = lost.counted.max(said.seen);
            });
        } else if (said.sums.covers(account.signed())) {
            take(link.peer, cheque, step);
        }
    }

    /** A peer without a score can open an account only with a small cheque for receipts, which this node does not count itself. */
    private boolean isWanted(FeeLink link, Sums sums) {
        return link.score > 0
                || ledger.has(link.peer)
                || (link.score == 0
                        && !standings.hasGuest(link.peer)
                        && sums.total() == sums.proofs()
                        && sums.total() < Credit.LEAST_SUM
                        && ledger.hasSpareRoom());
    }

    private void take(NodeId peer, Cheque cheque, FeeStep step) {
        long proofs =
                cheque.statement().sums.proofs() - ledger.of(peer).theirs().proofs();
        ledger.change(peer, step, account -> account.cheque = cheque);
        if (proofs > 0) {
            earnings.add(new Earned(0, 0, Math.min(proofs, Credit.FIRST_UNITS), 0, 0), step);
        }
    }
}
