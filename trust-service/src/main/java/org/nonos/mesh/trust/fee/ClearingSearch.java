package org.nonos.mesh.trust.fee;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Finds rings without a map. Debtor and creditor each ask a few peers over whose link the sum could go, and these ask their own
 * peers; a node that hears from both sides is on a ring of three to five links. Every node looks at its own links only, and
 * learns of no other nodes than the two beside it.
 *
 * <p>Only those asked first can tell that their neighbour is an end of the debt. So they are few: somebody who links with all
 * nodes must be drawn at both ends to learn who owes whom.
 */
final class ClearingSearch {

    private static final int ASKED_FIRST = 3;
    private static final int ASKED_NEXT = 16;
    private static final int MOST_TRACES = 4_096;

    private final Ledger ledger;
    private final FeeLinks links;
    private final HashLocks locks;
    private final RandomGenerator random;
    private final Map<Bytes32, Trace> traces = new NewestMap<>(MOST_TRACES);

    /** What a search has left here. The first way to either end stays, so ways never run in a circle. */
    private static final class Trace {
        final long units;

        /** Towards the debtor. */
        @Nullable
        NodeId from;

        /** Towards the creditor; at the creditor, the debtor. */
        @Nullable
        NodeId to;

        boolean atCreditor;

        Trace(long units) {
            this.units = units;
        }
    }

    ClearingSearch(Ledger ledger, FeeLinks links, HashLocks locks, RandomGenerator random) {
        this.ledger = ledger;
        this.links = links;
        this.locks = locks;
        this.random = random;
    }

    /**
     * How much more one end of a link may come to owe the other by a ring. No ring takes a debt beyond what may stand, where
     * it would be cleared in turn.
     *
     * @param byUs whether this node is that end
     */
    long room(FeeLink link, boolean byUs) {
        return Credit.standing(byUs ? link.creditGot() : link.creditGiven) + owed(link, byUs);
    }

    /** What that end is owed, less the locks that it has given. */
    private long owed(FeeLink link, boolean toUs) {
        long claim = ledger.of(link.peer).believed();
        return toUs ? claim - locks.givenTo(link.peer) : -ledger.of(link.peer).claim() - locks.heldFrom(link.peer);
    }

    /** From the debtor's end; false where no link has room. */
    boolean begin(Bytes32 hash, long units, NodeId creditor, FeeStep step) {
        boolean asked = ask(new FeeMessage.Seek(hash, units, true, true), creditor, step);
        if (asked) {
            step.send(creditor, new FeeMessage.Clear(hash, units));
        }
        return asked;
    }

    /** From the creditor's. */
    void clear(FeeLink debtor, FeeMessage.Clear wish, FeeStep step) {
        if (!traces.containsKey(wish.hash())
                && ledger.of(debtor.peer).claim() - locks.givenTo(debtor.peer) >= wish.units()) {
            Trace trace = new Trace(wish.units());
            trace.to = debtor.peer;
            trace.atCreditor = true;
            traces.put(wish.hash(), trace);
            boolean _ = ask(new FeeMessage.Seek(wish.hash(), wish.units(), false, true), debtor.peer, step);
        }
    }

    /** Links on which the ring would cancel a debt come first; among equals the choice is random. */
    private boolean ask(FeeMessage.Seek seek, NodeId except, FeeStep step) {
        List<FeeLink> able = links.partners()
                .filter(link -> !link.peer.equals(except) && room(link, seek.fromDebtor()) >= seek.units())
                .filter(link -> !seek.passOn() || !Credit.isStrangers(link.creditGiven))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(able, random);
        able.sort(Comparator.comparing(link -> owed(link, seek.fromDebtor()) < seek.units()));
        able.stream().limit(seek.passOn() ? ASKED_FIRST : ASKED_NEXT).forEach(link -> step.send(link.peer, seek));
        return !able.isEmpty();
    }

    void sought(FeeLink link, FeeMessage.Seek seek, FeeStep step) {
        if (room(link, !seek.fromDebtor()) < seek.units()) {
            return;
        }
        Trace trace = traces.get(seek.hash());
        if (trace == null) {
            trace = new Trace(seek.units());
            traces.put(seek.hash(), trace);
        }
        if (trace.units != seek.units() || trace.atCreditor) {
            return;
        }
        boolean knewBoth = trace.from != null && trace.to != null;
        if (seek.fromDebtor() && trace.from == null && !link.peer.equals(trace.to)) {
            trace.from = link.peer;
        } else if (!seek.fromDebtor() && trace.to == null && !link.peer.equals(trace.from)) {
            trace.to = link.peer;
        }
        if (trace.from != null && trace.to != null) {
            if (!knewBoth) {
                links.send(trace.from, new FeeMessage.Found(seek.hash()), step);
            }
        } else if (seek.passOn() && link.searches.take(step.steadyMillis)) {
            boolean _ = ask(new FeeMessage.Seek(seek.hash(), seek.units(), seek.fromDebtor(), false), link.peer, step);
        }
    }

    void found(NodeId peer, Bytes32 hash, FeeStep step) {
        Trace trace = traces.get(hash);
        if (trace != null && trace.from != null && trace.to == null && !peer.equals(trace.from)) {
            trace.to = peer;
            links.send(trace.from, new FeeMessage.Found(hash), step);
        }
    }

    /** Passes a new lock on along the trace, once, if both links can still bear it. */
    void locked(FeeLink from, FeeMessage.Lock lock, FeeStep step) {
        Trace trace = traces.remove(lock.hash());
        Optional<FeeLink> next = Optional.ofNullable(trace)
                .filter(it -> it.units == lock.units() && HashLocks.isInTime(lock, step) && mayHold(from, lock.units()))
                .map(it -> it.to)
                .flatMap(links::partner)
                .filter(to -> !to.peer.equals(from.peer) && locks.hasPlace(from.peer, to.peer))
                .filter(to -> to.creditGot() + ledger.of(to.peer).claim() - locks.givenTo(to.peer) >= lock.units());
        if (trace != null && next.isPresent()) {
            locks.pass(lock, from.peer, next.get().peer, trace.atCreditor, step);
        } else {
            step.send(from.peer, new FeeMessage.Cancel(lock.hash()));
        }
    }

    private boolean mayHold(FeeLink from, long units) {
        return Math.min(Math.max(0, from.creditGiven), ledger.creditLeft(from.creditGiven)) + owed(from, false)
                >= units;
    }
}
