package org.nonos.mesh.trust;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.EvidenceKey;
import org.nonos.mesh.protocol.trust.EvidenceStatement;

/** Takes what this node has seen of others, keeps it, and lets the scores follow. */
final class Witness {

    private final Self self;
    private final Calendar calendar;
    private final OwnObservations observations;
    private final EvidenceSet evidence;
    private final Scores scores;
    private final Predicate<NodeId> linked;

    Witness(
            Self self,
            Calendar calendar,
            OwnObservations observations,
            EvidenceSet evidence,
            Scores scores,
            Predicate<NodeId> linked) {
        this.self = self;
        this.calendar = calendar;
        this.observations = observations;
        this.evidence = evidence;
        this.scores = scores;
        this.linked = linked;
    }

    void observe(List<Observation> seen, Clocks now, Step out) {
        Set<NodeId> touched = new LinkedHashSet<>();
        for (Observation one : seen) {
            if (self.is(one.subject())) {
                out.refused("self-observation");
            } else if (!observations.hasRoomFor(one.subject()) && !evictOne(out)) {
                out.refused("observed-full");
            } else {
                recallOwn(one.subject(), one.evidenceClass(), now, out);
                Aggregate after = observations.add(one, calendar.cycle(now.earliestMillis()), now.believedMillis());
                out.write(TrustTables.observed(one.subject(), one.evidenceClass(), after));
                out.add(new TrustEffect.Noted(one));
                if (scores.mayMove(one, after.reputation())) {
                    touched.add(one.subject());
                }
            }
        }
        for (NodeId subject : touched) {
            scores.refresh(subject, now.believedMillis(), out);
        }
    }

    /** Makes room for one more observed node. */
    boolean evictOne(Step out) {
        return observations
                .evict(node -> !linked.test(node) && !scores.isDistrusted(node))
                .map(node -> {
                    for (EvidenceClass evidenceClass : EvidenceClass.values()) {
                        out.write(TrustTables.forgotten(node, evidenceClass));
                    }
                    scores.forget(node, out);
                    return true;
                })
                .orElse(false);
    }

    /** Of whom nothing is known any more, this node may still hold what it has stated. Its counts go on from there. */
    private void recallOwn(NodeId subject, EvidenceClass evidenceClass, Clocks now, Step out) {
        NodeId me = self.id();
        if (me == null || observations.of(subject).containsKey(evidenceClass)) {
            return;
        }
        EvidenceSlot held = evidence.get(new EvidenceKey(me, subject, evidenceClass));
        if (held != null && !calendar.isFromTheFuture(held, now.latestMillis())) {
            Aggregate begun = Aggregate.begin(calendar.cycle(now.earliestMillis()), now.believedMillis());
            put(
                    held.key(),
                    begun.withTally(begun.tally().published(held.newest().statement())),
                    out);
        }
    }

    /** This node has stated that. False when it has stated newer things, or has forgotten whom it is about. */
    boolean stated(EvidenceStatement statement, long wallMillis, Step out) {
        EvidenceKey key = statement.key();
        Aggregate known = observations.of(key.subject()).get(key.evidenceClass());
        if (known == null || !isNewer(statement, known.tally(), wallMillis)) {
            return false;
        }
        put(key, known.withTally(known.tally().published(statement)), out);
        return true;
    }

    private boolean isNewer(EvidenceStatement statement, Aggregate.Tally tally, long wallMillis) {
        if (tally.isAheadOf(calendar.lastBelievedCycle(wallMillis))) {
            return true;
        }
        return statement.windowStartCycle() != tally.windowStartCycle()
                ? statement.windowStartCycle() > tally.windowStartCycle()
                : statement.sequence() > tally.sequence();
    }

    private void put(EvidenceKey key, Aggregate aggregate, Step out) {
        observations.put(key.subject(), key.evidenceClass(), aggregate);
        out.write(TrustTables.observed(key.subject(), key.evidenceClass(), aggregate));
    }
}
