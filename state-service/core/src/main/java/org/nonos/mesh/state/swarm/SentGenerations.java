package org.nonos.mesh.state.swarm;

import java.util.BitSet;
import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.state.message.StreamMessage.Need;

/**
 * Records which fetch got which generation from a holder, so that a busy holder sends each generation about once. The
 * first fetch that asks for a generation claims it. A claim expires when its owner has had time to pass the generation
 * on, and a fetch that still finds the generation nowhere may then claim it again.
 */
final class SentGenerations {

    static final int MAX_CLAIMS = 1_024;

    /** A claim lasts at least this long, multiplied by the number of times that the generation was sent. */
    static final long CLAIM_MILLIS = 3_000;

    /** On a slow line a generation may still be queued after that time, but not once this many later ones were claimed. */
    private static final int QUEUED_GENERATIONS = 48;

    /** Fetches ask for more whenever a shard arrives, so this much silence means that nothing is queued. */
    private static final long DRAINED_MILLIS = 1_500;

    /** A generation crosses more members in a larger crowd, so claims last longer for each doubling of this size. */
    private static final int LARGE_CROWD = 32;

    private static final long DOUBLING_MILLIS = 1_000;

    private final BitSet sent = new BitSet();
    private final Map<Integer, Claim> claims = new BoundedMap<>(MAX_CLAIMS);
    private long lastSequence;
    private long spreadMillis;
    private long deliveredSequence;
    private long lastRequestMillis;

    private record Claim(long ticket, long sequence, int times, long expiresAtMillis) {}

    void setCrowdSize(int fetches) {
        int doublings = Integer.numberOfLeadingZeros(LARGE_CROWD) - Integer.numberOfLeadingZeros(fetches);
        spreadMillis = DOUBLING_MILLIS * Math.max(0, doublings);
    }

    boolean allows(long ticket, Need need, int generation, long nowMillis) {
        Claim claim = claims.get(generation);
        return claim == null ? need == Need.MISSING || !sent.get(generation) : allows(ticket, need, claim, nowMillis);
    }

    private boolean allows(long ticket, Need need, Claim claim, long nowMillis) {
        return claim.ticket() == ticket
                || (need == Need.MISSING
                        && nowMillis >= claim.expiresAtMillis() + spreadMillis
                        && claim.sequence() <= delivered(nowMillis));
    }

    private long delivered(long nowMillis) {
        return nowMillis - lastRequestMillis >= DRAINED_MILLIS
                ? lastSequence
                : Math.max(deliveredSequence, lastSequence - QUEUED_GENERATIONS);
    }

    /** Returns the generations of a range for which {@link #allows} is true, counted from the start of the range. */
    BitSet allowed(long ticket, Need need, int from, int to, long nowMillis) {
        BitSet allowed = need == Need.MISSING ? new BitSet() : sent.get(from, to);
        allowed.flip(0, to - from);
        claims.forEach((generation, claim) -> {
            if (generation >= from && generation < to) {
                allowed.set(generation - from, allows(ticket, need, claim, nowMillis));
            }
        });
        return allowed;
    }

    /** Notes that a shard of the generation is being sent to a fetch. */
    void sending(long ticket, int generation, long nowMillis) {
        deliveredSequence = delivered(nowMillis);
        lastRequestMillis = nowMillis;
        Claim earlier = claims.get(generation);
        if (earlier == null || earlier.ticket() != ticket) {
            int times = earlier == null ? 1 : Math.min(4, earlier.times() + 1);
            lastSequence++;
            claims.put(generation, new Claim(ticket, lastSequence, times, nowMillis + times * CLAIM_MILLIS));
            sent.set(generation);
        }
    }
}
