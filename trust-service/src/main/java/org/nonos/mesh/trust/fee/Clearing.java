package org.nonos.mesh.trust.fee;

import java.util.Map;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.wire.Bytes32;

/** When this node clears a debt by a ring: once it owes a peer more than half of its credit there, or a stranger anything. */
final class Clearing {

    /** A ring begins at a random time within this, so that it does not follow a single use. */
    private static final long DELAY_MILLIS = 2_000;

    private static final long SEARCH_MILLIS = 3_000;
    private static final long LONGEST_PAUSE_MILLIS = 3_600_000;

    /** So many failures are tried again at once, with other peers and smaller sums; then the pauses double. */
    private static final int QUICK_TRIES = 4;

    private static final int MOST_REMEMBERED = 256;

    private final Ledger ledger;
    private final FeeLinks links;
    private final HashLocks locks;
    private final ClearingSearch search;
    private final RandomGenerator random;
    private final Map<Bytes32, Attempt> searching = new NewestMap<>(MOST_REMEMBERED);
    private long attempts;

    private static final class Attempt {
        final Bytes32 preimage;
        final long units;
        final NodeId creditor;
        boolean locked;

        Attempt(Bytes32 preimage, long units, NodeId creditor) {
            this.preimage = preimage;
            this.units = units;
            this.creditor = creditor;
        }
    }

    Clearing(Ledger ledger, FeeLinks links, HashLocks locks, ClearingSearch search, RandomGenerator random) {
        this.ledger = ledger;
        this.links = links;
        this.locks = locks;
        this.search = search;
        this.random = random;
    }

    /** Begins a search if it is time, or sees to it that there will be another look. */
    void look(FeeLink link, FeeStep step) {
        long debt = ledger.of(link.peer).firmDebt() - locks.heldFrom(link.peer);
        if (debt < Credit.LEAST_SUM || debt <= Credit.standing(link.creditGot())) {
            link.clearAtMillis = FeeLink.NEVER;
            link.failedRings = locks.heldFrom(link.peer) > 0 ? link.failedRings : 0;
            return;
        }
        if (link.clearAtMillis == FeeLink.NEVER) {
            link.clearAtMillis = step.steadyMillis + pauseMillis(link) + random.nextLong(DELAY_MILLIS);
        } else if (step.steadyMillis >= link.clearAtMillis) {
            begin(link, debt, step);
            link.failedRings++;
            link.clearAtMillis = step.steadyMillis + SEARCH_MILLIS + pauseMillis(link);
        }
        links.wakeAt(link.clearAtMillis);
    }

    private static long pauseMillis(FeeLink link) {
        int slow = link.failedRings - QUICK_TRIES;
        return slow <= 0 ? 0 : new Backoff(SEARCH_MILLIS, LONGEST_PAUSE_MILLIS).pauseMillis(slow);
    }

    private void begin(FeeLink creditor, long debt, FeeStep step) {
        long widest = links.partners()
                .filter(link -> link != creditor)
                .mapToLong(link -> search.room(link, true))
                .max()
                .orElse(0);
        long most = Credit.roundSum(Math.min(debt, widest));
        long units = Math.max(Credit.LEAST_SUM, most >> creditor.failedRings % QUICK_TRIES);
        byte[] secret = new byte[Bytes32.LENGTH];
        random.nextBytes(secret);
        Bytes32 preimage = Bytes32.of(secret);
        Bytes32 hash = HashLock.hashOf(preimage);
        if (most > 0 && search.begin(hash, units, creditor.peer, step)) {
            attempts++;
            searching.put(hash, new Attempt(preimage, units, creditor.peer));
        }
    }

    boolean isOwn(Bytes32 hash) {
        return searching.containsKey(hash);
    }

    /** The first answer to a search of this node begins the ring. */
    void found(FeeLink first, Bytes32 hash, FeeStep step) {
        Attempt attempt = searching.get(hash);
        if (attempt != null
                && !attempt.locked
                && !first.peer.equals(attempt.creditor)
                && search.room(first, true) >= attempt.units
                && ledger.of(attempt.creditor).firmDebt() - locks.heldFrom(attempt.creditor) >= attempt.units
                && locks.hasPlace(attempt.creditor, first.peer)) {
            attempt.locked = true;
            locks.begin(attempt.preimage, attempt.units, attempt.creditor, first.peer, step);
        }
    }

    /** Searches that have not led to a closed ring, those under way among them. */
    long failed() {
        return Math.max(0, attempts - locks.closed());
    }
}
