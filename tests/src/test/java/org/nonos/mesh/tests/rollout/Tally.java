package org.nonos.mesh.tests.rollout;

import java.util.Map;
import java.util.TreeMap;

/** Counts what has happened in a run, so that the test can tell a run that proves nothing. */
final class Tally {
    /** The product has reacted in this way to the events. */
    enum Outcome {
        NEW_EPOCH,
        PROOF_REFUSED,
        NO_ROOM,
        POSTPONED,
        KILLED_AT_WORK,
        /** A follower has seen a waiting release taken back. */
        TAKEN_BACK,
        /** A follower has taken a release whose delay had ended, although the label had moved on. */
        TOOK_SUPERSEDED,
        /** The running release has stopped meeting the requirement. */
        SUSPENDED,
        HOOK_RAN,
        LAG_EXPLAINED,
        NEWCOMER_STARTED,
        NEWCOMER_STARTED_WITHOUT_PUBLISHER,
        NEWCOMER_FOUND_LABEL_EXPIRED
    }

    private final Map<String, Integer> counts = new TreeMap<>();

    void count(Enum<?> what) {
        counts.merge(what.name(), 1, Integer::sum);
    }

    int of(Enum<?> what) {
        return counts.getOrDefault(what.name(), 0);
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
