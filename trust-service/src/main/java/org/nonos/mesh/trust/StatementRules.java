package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.nonos.mesh.protocol.trust.EvidenceKey;

/** Which of this node's observations are worth a statement; docs/spec/trust.md, "When a node states what". */
final class StatementRules {

    /** In a small mesh, whatever has changed is stated after so many cycles. */
    static final int QUIET_CYCLES = 360;

    /** Fewer new positives wait for that long, because every node pays for each statement. An idle link earns this many in two hours. */
    static final int MIN_GROWTH = 24;

    /** Statements in one batch of a large mesh. */
    static final int BATCH = 8;

    /** Batches open no register while so many were stated within a half-life: every node stores each of them. */
    static final int FRESH_REGISTERS = 32;

    /** Of a class's work cap; less is not worth a register in a large mesh. */
    private static final double NOTABLE_WORK = 1.0 / 8;

    private final Calendar calendar;
    private final Scores scores;
    private final long halfLifeCycles;

    /** What was counted under one key, and what of it was stated. */
    record Register(EvidenceKey key, Aggregate.Tally tally) {
        boolean hasNewNegatives() {
            return tally.negatives() > tally.publishedNegatives();
        }

        private boolean hasDoubledNegatives() {
            return hasNewNegatives() && tally.negatives() >= 2 * tally.publishedNegatives();
        }

        private ClassPolicy policy() {
            return ClassPolicy.of(key.evidenceClass());
        }

        private double unstatedWorth() {
            return policy().share() * (tally.positives() - tally.publishedPositives()) / policy().workCap();
        }
    }

    StatementRules(Calendar calendar, Scores scores, long halfLifeMillis) {
        this.calendar = calendar;
        this.scores = scores;
        this.halfLifeCycles = halfLifeMillis / calendar.cycles().lengthMillis();
    }

    /** Negatives first, then those that waited longest. */
    List<Register> inSmallMesh(List<Register> all, long cycle) {
        return all.stream()
                .filter(one -> isDue(one, cycle))
                .sorted(Comparator.comparing((Register one) -> !one.hasNewNegatives())
                        .thenComparingLong(one -> one.tally().publishedCycle())
                        .thenComparing(Register::key))
                .toList();
    }

    private boolean isDue(Register one, long cycle) {
        Aggregate.Tally tally = one.tally();
        if (isUnbelieved(one, cycle)) {
            // Said again, for others to believe it; but a cycle has one window.
            return cycle != tally.windowStartCycle();
        }
        if (!tally.unpublished()) {
            return false;
        }
        if (one.hasNewNegatives() || tally.sequence() == 0) {
            return true;
        }
        boolean grown = tally.positives() * 4 >= tally.publishedPositives() * 5
                && tally.positives() >= tally.publishedPositives() + MIN_GROWTH;
        return cycle > tally.publishedCycle() && grown || cycle >= tally.publishedCycle() + QUIET_CYCLES;
    }

    private boolean isUnbelieved(Register one, long cycle) {
        return one.tally().isAheadOf(cycle + calendar.futureCycles());
    }

    /** What waits for no batch. An offender that goes on costs statements by the logarithm of its offences. */
    List<Register> grave(List<Register> all, long cycle) {
        return all.stream()
                .filter(one -> one.policy().condemns() && one.hasDoubledNegatives() && isDue(one, cycle))
                .filter(one -> one.policy() == ClassPolicy.PROOF
                        || scores.isDistrusted(one.key().subject()))
                .sorted(Comparator.comparing(Register::key))
                .toList();
    }

    /** Those with most unstated work. */
    List<Register> batch(List<Register> all, long cycle) {
        long fresh = all.stream()
                .filter(one -> isFresh(one, cycle) && one.tally().publishedPositives() > 0)
                .count();
        List<Register> ranked = all.stream()
                .filter(one -> isDue(one, cycle) && isNotable(one, cycle))
                .sorted(Comparator.comparingDouble(Register::unstatedWorth)
                        .reversed()
                        .thenComparing(Register::key))
                .toList();
        List<Register> batch = new ArrayList<>();
        for (Register one : ranked) {
            if (batch.size() < BATCH && (isFresh(one, cycle) || fresh < FRESH_REGISTERS)) {
                fresh += isFresh(one, cycle) ? 0 : 1;
                batch.add(one);
            }
        }
        return batch;
    }

    private boolean isFresh(Register one, long cycle) {
        return one.tally().sequence() > 0 && cycle - one.tally().publishedCycle() < halfLifeCycles;
    }

    private boolean isNotable(Register one, long cycle) {
        long stated = one.tally().publishedPositives();
        long unstated = one.tally().positives() - stated;
        if (!isFresh(one, cycle)) {
            return one.unstatedWorth() > 0
                    && unstated >= NOTABLE_WORK * one.policy().workCap();
        }
        return isUnbelieved(one, cycle)
                || one.hasDoubledNegatives()
                || unstated > 0 && unstated >= stated && stated < one.policy().workCap();
    }
}
