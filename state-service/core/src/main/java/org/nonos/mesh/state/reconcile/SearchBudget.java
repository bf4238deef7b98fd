package org.nonos.mesh.state.reconcile;

import org.nonos.mesh.state.api.Limits;

/**
 * Decides whether the search of one tree goes on. The search may make a number of requests, and have a number of records requested. Each
 * new record earns one of both back, so only a search that brings little runs out.
 */
final class SearchBudget {

    private final Limits limits;
    private final MissingRecords missing;
    private long requestsLeft;
    private long recordsLeft;
    private int seenLearned;
    private int seenRequested;

    SearchBudget(Limits limits, MissingRecords missing) {
        this.limits = limits;
        this.missing = missing;
        this.requestsLeft = limits.maxRequests();
        this.recordsLeft = limits.maxMissing();
        this.seenLearned = missing.learned();
        this.seenRequested = missing.requested();
    }

    /** The search also pauses while enough keys wait to be requested. */
    boolean allowsRequest() {
        int earned = missing.learned() - seenLearned;
        requestsLeft = Math.min(limits.maxRequests(), requestsLeft + earned);
        recordsLeft = Math.min(limits.maxMissing(), recordsLeft + earned - (missing.requested() - seenRequested));
        seenLearned = missing.learned();
        seenRequested = missing.requested();
        return requestsLeft > 0 && recordsLeft > 0 && missing.backlog() < limits.maxMissing();
    }

    void spendRequest() {
        requestsLeft--;
    }
}
