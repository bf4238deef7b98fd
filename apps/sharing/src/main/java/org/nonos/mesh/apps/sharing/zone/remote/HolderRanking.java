package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.Intervals;

/** Chooses the holders for the legs of one fetch. What it learns of them ends with the fetch. Not thread-safe. */
final class HolderRanking {
    private static final int MAX_FAILURES = 4;
    private static final int MAX_LEGS_EACH = 3;
    private static final long FIRST_RETRY_MILLIS = Intervals.SECOND;

    /** A holder, and how it has served. */
    static final class Candidate {
        final Destination destination;
        final BitSet legs = new BitSet();
        private final int handicap;
        private int failures;
        private long retryAtMillis = Long.MIN_VALUE;
        private boolean lied;

        private Candidate(Destination destination, int handicap) {
            this.destination = destination;
            this.handicap = handicap;
        }

        void delivered() {
            failures = 0;
        }

        void lied() {
            lied = true;
        }

        private boolean isUsable() {
            return !lied && failures < MAX_FAILURES;
        }
    }

    private final List<Candidate> candidates = new ArrayList<>();

    /** @param holders best first; an owner that is not the first is used only when the others fail or stall */
    HolderRanking(List<Destination> holders) {
        this(holders, false);
    }

    /** @param onlyFirst whether that goes for all but the first */
    HolderRanking(List<Destination> holders, boolean onlyFirst) {
        for (Destination holder : holders) {
            boolean reserve = !candidates.isEmpty() && (onlyFirst || holder instanceof Destination.Owner);
            candidates.add(new Candidate(holder, reserve ? MAX_LEGS_EACH : 0));
        }
    }

    Optional<Candidate> choose(long now) {
        return candidates.stream()
                .filter(it -> it.isUsable() && it.retryAtMillis <= now && it.legs.cardinality() < MAX_LEGS_EACH)
                .min(Comparator.comparingInt(
                        it -> it.handicap + it.legs.cardinality() + it.failures * (MAX_LEGS_EACH + 1)));
    }

    /** Legs that fail together count once. */
    void failed(Candidate candidate, long now) {
        if (candidate.retryAtMillis <= now && candidate.isUsable()) {
            candidate.retryAtMillis = now + (FIRST_RETRY_MILLIS << candidate.failures++);
        }
    }

    /** When the next holder that has failed may be asked again; {@link Long#MAX_VALUE} if none is paused. */
    long nextRetryMillis(long now) {
        return candidates.stream()
                .filter(it -> it.isUsable() && it.retryAtMillis > now)
                .mapToLong(it -> it.retryAtMillis)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    boolean isExhausted() {
        return candidates.stream().noneMatch(Candidate::isUsable);
    }

    /** For a later attempt; liars stay excluded. */
    void forgetFailures() {
        candidates.forEach(Candidate::delivered);
    }
}
