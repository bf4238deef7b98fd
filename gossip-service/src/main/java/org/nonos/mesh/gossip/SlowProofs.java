package org.nonos.mesh.gossip;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * The queue of attached proofs that no trusted publisher's budget covers. Valid proofs under junk keys cost nothing to make, and honest
 * peers forward them, so the limit is one for the whole node. It counts measured time, and therefore holds on a slow machine too.
 */
final class SlowProofs {

    /** Further proofs of a peer are dropped without blame. The state layer asks for them later. */
    static final int MAX_PENDING_PER_PEER = 16;

    /** The rest of a tenth of a core is left for the proofs that the state layer asks for. */
    private static final int MILLIS_PER_SECOND = 70;

    /** This covers the first verification after a start, when the code is not compiled yet. */
    private static final int BURST_MILLIS = 1_000;

    private final FairQueue waiting = new FairQueue();
    private final TokenBucket time = new TokenBucket(MILLIS_PER_SECOND, BURST_MILLIS, 0);
    private boolean running;
    private long startedMillis;
    private long nextMillis = Long.MIN_VALUE;

    void add(Optional<NodeId> peer, TrackedItem item) {
        waiting.add(peer, item);
    }

    /** Returns the one proof to verify now, or nothing while another is being verified or the time is used up. */
    List<TrackedItem> take(long nowMillis) {
        if (running || nowMillis < nextMillis) {
            return List.of();
        }
        List<TrackedItem> next = waiting.take(1, true);
        running = !next.isEmpty();
        startedMillis = nowMillis;
        return next;
    }

    /** Charges the verification that has just ended, and returns when the next one may begin. */
    long finished(long nowMillis) {
        running = false;
        nextMillis = nowMillis + time.takeInDebt((double) Math.max(1, nowMillis - startedMillis), nowMillis);
        return nextMillis;
    }
}
