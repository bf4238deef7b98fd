package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceKey;
import org.nonos.mesh.protocol.trust.EvidenceStatement;

/**
 * Has the observations signed that {@link StatementRules} finds worth it, at most so many per cycle.
 *
 * <p>Each run states things in windows of its own, and none in the cycle in which it began. So whatever an earlier run has
 * stated is of earlier windows and cannot be contradicted, even if it was forgotten, because an older copy of the data
 * folder was put back.
 */
final class EvidencePublisher {

    private final int maxPerCycle;
    private final Calendar calendar;
    private final OwnObservations observations;
    private final StatementRules rules;
    private final Pace pace;

    /** What is being signed, and whether gossip is to carry it. */
    private final Map<EvidenceKey, Boolean> inFlight = new HashMap<>();

    private long countedCycle = Long.MIN_VALUE;
    private int spent;
    private long beganInCycle;
    private @Nullable Long clockAheadMillis;
    private long seenChanges = -1;
    private boolean waitsForCycle;
    private long batchedAtMillis;

    /** The part of the time between batches that the next one waits: a random one after a start, then all. */
    private double batchWait;

    /** @param wallMillis when this run began */
    EvidencePublisher(
            int maxPerCycle,
            Calendar calendar,
            OwnObservations observations,
            StatementRules rules,
            Pace pace,
            RandomGenerator random,
            long wallMillis) {
        this.maxPerCycle = maxPerCycle;
        this.calendar = calendar;
        this.observations = observations;
        this.rules = rules;
        this.pace = pace;
        this.batchWait = random.nextDouble();
        this.beganInCycle = calendar.cycle(wallMillis);
    }

    long idleMillis(Clocks now) {
        if (clockAheadMillis == null || hasLeapt(now) || seenChanges != changes()) {
            return 0;
        }
        if (pace.isSmall() || waitsForCycle) {
            return calendar.cycle(now.wallMillis()) == countedCycle
                    ? calendar.cycles().millisToNext(now.wallMillis())
                    : 0;
        }
        return batchAtMillis() - now.steadyMillis();
    }

    private long changes() {
        return pace.isSmall() ? observations.changes() : observations.offences();
    }

    private long batchAtMillis() {
        return batchedAtMillis + (long) (batchWait * pace.batchMillis());
    }

    void tick(NodeId self, Clocks now, Step out) {
        if (idleMillis(now) > 0) {
            return;
        }
        long cycle = noticeClock(now);
        seenChanges = changes();
        if (mayState(cycle) && pace.isSmall()) {
            sign(rules.inSmallMesh(registers(self), cycle), true, cycle, out);
        } else if (mayState(cycle)) {
            sign(rules.grave(registers(self), cycle), pace.gossipsOffences(), cycle, out);
            if (now.steadyMillis() >= batchAtMillis()) {
                batchedAtMillis = now.steadyMillis();
                batchWait = 1;
                sign(rules.batch(registers(self), cycle), false, cycle, out);
            }
        }
        waitsForCycle = !mayState(cycle);
    }

    private boolean mayState(long cycle) {
        return spent < maxPerCycle && cycle > beganInCycle;
    }

    /** Answers the cycle. When the time of day was set by much, what was stated until now counts as an earlier run's. */
    private long noticeClock(Clocks now) {
        long cycle = calendar.cycle(now.wallMillis());
        if (clockAheadMillis == null) {
            batchedAtMillis = now.steadyMillis();
        } else if (hasLeapt(now)) {
            beganInCycle = cycle;
        }
        clockAheadMillis = now.wallMillis() - now.steadyMillis();
        if (cycle != countedCycle) {
            countedCycle = cycle;
            spent = 0;
        }
        return cycle;
    }

    private boolean hasLeapt(Clocks now) {
        return clockAheadMillis != null
                && Math.abs(now.wallMillis() - now.steadyMillis() - clockAheadMillis) > calendar.leapMillis();
    }

    private List<StatementRules.Register> registers(NodeId self) {
        List<StatementRules.Register> all = new ArrayList<>();
        for (NodeId subject : observations.subjects()) {
            observations
                    .of(subject)
                    .forEach((evidenceClass, aggregate) -> all.add(new StatementRules.Register(
                            new EvidenceKey(self, subject, evidenceClass), aggregate.tally())));
        }
        return all;
    }

    private void sign(List<StatementRules.Register> due, boolean gossiped, long cycle, Step out) {
        for (StatementRules.Register one : due) {
            if (spent < maxPerCycle && inFlight.putIfAbsent(one.key(), gossiped) == null) {
                spent++;
                out.add(new TrustEffect.Sign(statement(one, cycle)));
            }
        }
    }

    /** It was signed, or could not be. True if gossip is to carry it, false if reconciliation alone. */
    boolean done(EvidenceKey key) {
        seenChanges = -1;
        return Boolean.TRUE.equals(inFlight.remove(key));
    }

    private EvidenceStatement statement(StatementRules.Register one, long cycle) {
        Aggregate.Tally tally = one.tally();
        boolean windowGoesOn = tally.sequence() > 0
                && tally.windowStartCycle() > beganInCycle
                && !tally.isAheadOf(cycle + calendar.futureCycles());
        if (!windowGoesOn) {
            return new EvidenceStatement(one.key(), cycle, cycle, 1, tally.positives(), tally.negatives());
        }
        // A clock that went back a little must not make a statement that contradicts an earlier one.
        long statedCycle = Math.max(cycle, tally.publishedCycle());
        return new EvidenceStatement(
                one.key(),
                tally.windowStartCycle(),
                statedCycle,
                tally.sequence() + 1,
                tally.positives(),
                tally.negatives());
    }
}
