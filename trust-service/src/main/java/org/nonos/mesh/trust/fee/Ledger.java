package org.nonos.mesh.trust.fee;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The accounts with all peers, and their totals.
 *
 * <p>Credit grows by what a peer repays, but only out of what this node has had itself: service for its own circuits, or
 * money. Else two peers could pass one debt back and forth, and each have "repaid" any sum.
 */
final class Ledger {

    /** Beyond it, the smallest account of a peer without link or lock is forgotten. */
    static final int MOST_ACCOUNTS = 16_384;

    private static final long DAY_MILLIS = 86_400_000;
    private static final double HALF_LIFE_MILLIS = 30.0 * DAY_MILLIS;
    private static final String RECEIVED = "received";
    private static final Account EMPTY = new Account(0);

    private final Map<NodeId, Account> accounts = new TreeMap<>();
    private final Predicate<NodeId> inUse;
    private long lent;
    private long lentToStrangers;
    private long net;
    private long owedForProofs;

    /** What this node has had, and has not yet made credit of. */
    private long received;

    /** @param inUse accounts that must not be forgotten */
    Ledger(Predicate<NodeId> inUse) {
        this.inUse = inUse;
    }

    boolean restore(byte[] key, byte[] value) {
        return NodeId.decode(key)
                .then(peer -> Account.read(value).then(account -> {
                    accounts.put(peer, account);
                    count(account, 1);
                    return Decoded.ok(peer);
                }))
                .isOk();
    }

    void restore(StoredNumbers numbers) {
        received = numbers.get(RECEIVED, 0);
    }

    /** To be read only; an empty one where there is none. */
    Account of(NodeId peer) {
        return accounts.getOrDefault(peer, EMPTY);
    }

    boolean has(NodeId peer) {
        return accounts.containsKey(peer);
    }

    Set<NodeId> peers() {
        return accounts.keySet();
    }

    void change(NodeId peer, FeeStep step, Consumer<Account> change) {
        if (!has(peer)) {
            makeRoom(step);
        }
        Account account = accounts.computeIfAbsent(peer, _ -> new Account(step.believedMillis));
        count(account, -1);
        change.accept(account);
        count(account, 1);
        step.write(Write.put(FeeCore.ACCOUNTS, peer.toArray(), account.bytes()));
        step.touched.add(peer);
    }

    /** This node owes more, which repays the peer's debt as far as it has one. */
    void owe(NodeId peer, FeeStep step, UnaryOperator<Sums> more) {
        change(peer, step, account -> {
            long before = Math.max(0, account.believed());
            account.own = more.apply(account.own);
            long growth = Math.min(received, before - Math.max(0, account.believed()));
            account.repaid = Math.min(Credit.MOST_UNITS, account.repaid + growth);
            receive(-growth, step);
        });
    }

    /** The peer owes more, by this node's count. */
    void expect(NodeId peer, FeeStep step, UnaryOperator<Sums> more) {
        change(peer, step, account -> account.counted = more.apply(account.counted));
    }

    void receive(long units, FeeStep step) {
        if (units != 0) {
            received = Math.min(Credit.TOTAL_UNITS, received + units);
            step.write(StoredNumbers.row(RECEIVED, received));
        }
    }

    private void count(Account account, int sign) {
        lent += sign * Math.max(0, account.believed());
        lentToStrangers += Credit.isStrangers(account.credit) ? sign * Math.max(0, account.believed()) : 0;
        net += sign * account.believed();
        owedForProofs += sign * account.proofDebt();
    }

    private void makeRoom(FeeStep step) {
        if (accounts.size() >= MOST_ACCOUNTS) {
            accounts.keySet().stream()
                    .filter(inUse.negate())
                    .min(Comparator.comparingLong(peer -> Math.abs(of(peer).believed())))
                    .ifPresent(peer -> {
                        count(of(peer), -1);
                        accounts.remove(peer);
                        step.write(Write.delete(FeeCore.ACCOUNTS, peer.toArray()));
                    });
        }
    }

    /** What all peers together may still come to owe, as it holds for one with that credit. */
    long creditLeft(long credit) {
        long left = Credit.TOTAL_UNITS - lent;
        return Credit.isStrangers(credit) ? Math.min(left, Credit.STRANGERS_UNITS - lentToStrangers) : left;
    }

    /** Returns what this node owes all peers together for receipts. */
    long owedForProofs() {
        return owedForProofs;
    }

    /** Returns whether a new account is far from evicting another. */
    boolean hasSpareRoom() {
        return accounts.size() < MOST_ACCOUNTS / 2;
    }

    /** Claims that are believed, less debts. */
    long net() {
        return net;
    }

    /** Debts fade by half in 30 days, so that nobody is shut out for ever. The creditor signs for it, and the debtor expects it. */
    void fade(FeeStep step) {
        for (NodeId peer : List.copyOf(accounts.keySet())) {
            long elapsed = step.believedMillis - of(peer).fadedAtMillis;
            if (Math.abs(elapsed) >= DAY_MILLIS) {
                change(peer, step, account -> fade(account, Math.max(0, elapsed), step.believedMillis));
            }
        }
    }

    private static void fade(Account account, long elapsedMillis, long wallMillis) {
        double share = 1 - Math.pow(0.5, elapsedMillis / HALF_LIFE_MILLIS);
        long unsigned = Math.max(0, account.counted.carried() - account.signed().carried());
        account.counted = account.counted.plusCarried(-(long) (share * unsigned));
        long claim = account.claim()
                - Math.max(0, account.counted.carried() - account.signed().carried());
        long faded = (long) (share * Math.abs(claim));
        if (claim > 0) {
            account.own = account.own.plusForgiven(faded);
        } else {
            account.counted = account.counted.plusForgiven(faded);
        }
        account.fadedAtMillis = wallMillis;
    }
}
