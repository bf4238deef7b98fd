package org.nonos.mesh.trust.fee;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Hash locks around a ring, after BOLT 2's: all hash to one number, later ones end earlier, and each is on the disk before it
 * is sent. A node pays the lock that it gave and books the one that it holds in one transaction, so its balance never moves.
 * What needs an answer is repeated until one comes.
 */
final class HashLocks {

    /** A node may be away for so long between paying its lock and claiming the one that it holds. */
    static final long STAGGER_MILLIS = 86_400_000;

    /** For a ring of five links. */
    private static final long FIRST_MILLIS = 5 * STAGGER_MILLIS;

    /** The debtor has the preimage, so the last lock can end soon, and frees the others. */
    static final long LAST_MILLIS = 600_000;

    private static final long REPEAT_MILLIS = 30_000;
    private static final int MOST_FOR_PEER = 16;
    private static final int MOST = 1_024;

    private final Ledger ledger;
    private final FeeLinks links;
    private final Map<Bytes32, HashLock> byHash = new TreeMap<>();
    private long repeatAtMillis = Long.MIN_VALUE;
    private long closed;
    private long passed;

    HashLocks(Ledger ledger, FeeLinks links) {
        this.ledger = ledger;
        this.links = links;
    }

    boolean restore(byte[] key, byte[] value) {
        Optional<HashLock> lock = HashLock.ofRow(key, value).asOptional();
        lock.ifPresent(it -> byHash.put(it.hash, it));
        return lock.isPresent();
    }

    // What locks take up

    /** That the peer may come to owe. */
    long heldFrom(NodeId peer) {
        return sum(lock -> lock.from.equals(peer));
    }

    /** That this node may. */
    long givenTo(NodeId peer) {
        return sum(lock -> lock.to.equals(peer));
    }

    private long sum(Predicate<HashLock> which) {
        long units = 0;
        for (HashLock lock : byHash.values()) {
            units += lock.isOpen() && which.test(lock) ? lock.units : 0;
        }
        return units;
    }

    long countWith(NodeId peer) {
        return byHash.values().stream()
                .filter(lock -> lock.from.equals(peer) || lock.to.equals(peer))
                .count();
    }

    boolean hasPlace(NodeId from, NodeId to) {
        return byHash.size() < MOST && countWith(from) < MOST_FOR_PEER && countWith(to) < MOST_FOR_PEER;
    }

    boolean has(Bytes32 hash) {
        return byHash.containsKey(hash);
    }

    // Locks

    void begin(Bytes32 preimage, long units, NodeId creditor, NodeId first, FeeStep step) {
        HashLock lock = new HashLock(
                HashLock.hashOf(preimage),
                units,
                creditor,
                first,
                0,
                step.wallMillis + FIRST_MILLIS,
                HashLock.Stage.BEGUN);
        lock.preimage = preimage;
        keep(lock, step);
    }

    /** Whether a lock leaves time enough to pass it on, and takes no more than a ring needs. */
    static boolean isInTime(FeeMessage.Lock lock, FeeStep step) {
        long leftMillis = lock.untilMillis() - step.wallMillis;
        return leftMillis >= STAGGER_MILLIS + LAST_MILLIS && leftMillis <= FIRST_MILLIS + STAGGER_MILLIS;
    }

    /** @param last whether {@code to} is the debtor who began the ring */
    void pass(FeeMessage.Lock held, NodeId from, NodeId to, boolean last, FeeStep step) {
        long untilMillis = last ? step.wallMillis + LAST_MILLIS : held.untilMillis() - STAGGER_MILLIS;
        keep(
                new HashLock(
                        held.hash(), held.units(), from, to, held.untilMillis(), untilMillis, HashLock.Stage.PASSED),
                step);
    }

    /** A lock of a ring in which this node has a part already. */
    void locked(NodeId peer, FeeMessage.Lock offered, FeeStep step) {
        HashLock lock = byHash.get(offered.hash());
        if (lock == null || !lock.from.equals(peer) || lock.units != offered.units()) {
            step.send(peer, new FeeMessage.Cancel(offered.hash()));
        } else if (lock.isOwn()) {
            lock.stage = HashLock.Stage.SHOWING;
            keep(lock, step);
        }
    }

    void unlock(NodeId peer, Bytes32 preimage, FeeStep step) {
        Bytes32 hash = HashLock.hashOf(preimage);
        HashLock lock = byHash.get(hash);
        if (lock != null && lock.to.equals(peer) && lock.isOpen()) {
            ledger.owe(lock.to, step, sums -> sums.plusCleared(lock.units));
            ledger.expect(lock.from, step, sums -> sums.plusCleared(lock.units));
            if (lock.isOwn()) {
                closed++;
                forget(lock, step);
            } else {
                passed++;
                lock.stage = HashLock.Stage.CLAIMING;
                lock.preimage = preimage;
                keep(lock, step);
            }
        }
        step.send(peer, new FeeMessage.Unlocked(hash));
    }

    void unlocked(NodeId peer, Bytes32 hash, FeeStep step) {
        HashLock lock = byHash.get(hash);
        if (lock == null || !lock.from.equals(peer)) {
            return;
        }
        if (lock.stage == HashLock.Stage.CLAIMING) {
            forget(lock, step);
        } else if (lock.stage == HashLock.Stage.SHOWING) {
            lock.stage = HashLock.Stage.SHOWN;
        }
    }

    void cancelled(NodeId peer, Bytes32 hash, FeeStep step) {
        HashLock lock = byHash.get(hash);
        if (lock != null && lock.to.equals(peer) && lock.isOpen()) {
            cancel(lock, step);
        }
    }

    /** If that is lost, the node before repeats its lock, and is told again. */
    private void cancel(HashLock lock, FeeStep step) {
        forget(lock, step);
        if (!lock.isOwn()) {
            links.send(lock.from, new FeeMessage.Cancel(lock.hash), step);
        }
    }

    private void keep(HashLock lock, FeeStep step) {
        byHash.put(lock.hash, lock);
        step.write(lock.row());
        touch(lock, step);
        say(lock, step);
        if (repeatAtMillis <= step.steadyMillis) {
            repeatAtMillis = step.steadyMillis + REPEAT_MILLIS;
        }
        links.wakeAt(repeatAtMillis);
    }

    private void forget(HashLock lock, FeeStep step) {
        byHash.remove(lock.hash);
        step.write(Write.delete(FeeCore.LOCKS, lock.hash.toArray()));
        touch(lock, step);
    }

    private static void touch(HashLock lock, FeeStep step) {
        step.touched.add(lock.from);
        step.touched.add(lock.to);
    }

    /** What the lock waits for an answer to. */
    private void say(HashLock lock, FeeStep step) {
        switch (lock.stage) {
            case PASSED, BEGUN, SHOWN ->
                links.send(lock.to, new FeeMessage.Lock(lock.hash, lock.units, lock.toUntilMillis), step);
            case CLAIMING, SHOWING -> links.send(lock.from, new FeeMessage.Unlock(lock.preimage), step);
        }
    }

    /** The peer is back. */
    void resume(NodeId peer, FeeStep step) {
        byHash.values().stream()
                .filter(lock -> (lock.from.equals(peer) || lock.to.equals(peer)) && !hasEnded(lock, step))
                .forEach(lock -> say(lock, step));
    }

    private static boolean hasEnded(HashLock lock, FeeStep step) {
        return step.earliestMillis > (lock.isOpen() ? lock.toUntilMillis : lock.fromUntilMillis);
    }

    void tick(FeeStep step) {
        if (step.steadyMillis >= repeatAtMillis) {
            repeatAtMillis = step.steadyMillis + REPEAT_MILLIS;
            for (HashLock lock : List.copyOf(byHash.values())) {
                if (!hasEnded(lock, step)) {
                    say(lock, step);
                } else if (lock.isOpen()) {
                    cancel(lock, step);
                } else {
                    forget(lock, step);
                }
            }
        }
        if (!byHash.isEmpty()) {
            links.wakeAt(repeatAtMillis);
        }
    }

    long closed() {
        return closed;
    }

    long passed() {
        return passed;
    }
}
