package org.nonos.mesh.routing;

import java.util.ArrayDeque;

/**
 * Learns how long hops take, and builds less at once when they are slow. With a fixed timeout, an overloaded mesh spends its processor time
 * on handshakes whose origin has already given up. The timeout follows a quantile of measured times, as in Tor's path specification
 * (section 2.4). Times are those of the steady clock.
 */
final class BuildPace {

    private static final int MAX_SAMPLES = 16;
    private static final long MEMORY_MILLIS = 60_000;

    /** The timeout is this multiple of the upper quartile, because the times of a busy machine scatter widely. */
    private static final int MARGIN = 4;

    /** This factor keeps the timeout of a hop below the 20 s after which gateways give up on a hop by default. */
    private static final int MAX_STRETCH = 6;

    /** One request for a dead destination must not hold up all others. */
    private static final int MIN_BUILDING = 2;

    /** Four concurrent builds are enough for the legs of one fetch. */
    private static final int MAX_BUILDING_WHEN_SLOW = 4;

    /** A slow line counts for this long after the gateway's last report, as it does there. */
    private static final long SLOW_LINE_MILLIS = 10_000;

    /** With the default timeout, a detour begins after one second. */
    private static final int DETOURS_PER_TIMEOUT = 3;

    /** For this long after a circuit has gone silent, a detour begins in half the time, because its user has waited already. */
    private static final long ALERT_MILLIS = 3_000;

    /** An overload holds detours back for this long after its last sign, so that one pause of the process does not cost a minute. */
    private static final long BUSY_MILLIS = 10_000;

    private record Sample(long millis, long atMillis) {}

    private final RoutingLimits limits;
    private final ArrayDeque<Sample> answers = new ArrayDeque<>();
    private long quartileMillis;
    private Sample ownDelay = new Sample(0, Long.MIN_VALUE);
    private long timedOutAtMillis = Long.MIN_VALUE;
    private long lineSlowAtMillis = Long.MIN_VALUE;
    private long unansweredAtMillis = Long.MIN_VALUE;
    private int building = MIN_BUILDING;

    BuildPace(RoutingLimits limits) {
        this.limits = limits;
    }

    void hopAnswered(long millis, long nowMillis) {
        if (answers.size() == MAX_SAMPLES) {
            answers.removeFirst();
        }
        answers.removeIf(it -> !isRecent(it, nowMillis));
        answers.addLast(new Sample(millis, nowMillis));
        quartileMillis = answers.stream().mapToLong(Sample::millis).sorted().toArray()[answers.size() * 3 / 4];
    }

    /** Records that a tick or a handshake has waited this many milliseconds for the routing thread. Short waits are ignored. */
    void delayed(long millis, long nowMillis) {
        if (MARGIN * millis > limits.hopMillis()) {
            ownDelay =
                    new Sample(Math.max(millis, isRecent(ownDelay, nowMillis) ? ownDelay.millis() / 2 : 0), nowMillis);
        }
    }

    /** Returns whether this node's own slowness can explain why an answer to a request of that time is missing. */
    boolean wasDelayedSince(long askedAtMillis) {
        return ownDelay.atMillis() >= askedAtMillis;
    }

    /** Records that answers may be waiting behind other bytes on a slow line. */
    void lineWasSlow(long nowMillis) {
        lineSlowAtMillis = nowMillis;
    }

    boolean isLineSlow(long nowMillis) {
        return lineSlowAtMillis > nowMillis - SLOW_LINE_MILLIS;
    }

    /** Records that a standing circuit has not confirmed a stream. */
    void circuitUnanswered(long nowMillis) {
        unansweredAtMillis = nowMillis;
    }

    void built() {
        building = Math.min(MAX_BUILDING_WHEN_SLOW, building + 1);
    }

    /** @param ownDelay whether this node was slow itself, so that the destination is not the likely cause */
    void timedOut(boolean ownDelay, long nowMillis) {
        timedOutAtMillis = nowMillis;
        building = Math.max(ownDelay ? 1 : MIN_BUILDING, building / 2);
    }

    /** Returns the time within which a hop answers that is neither frozen nor behind a queue. */
    long quickMillis() {
        return limits.hopMillis() / DETOURS_PER_TIMEOUT;
    }

    long maxHopMillis() {
        return limits.hopMillis() * MAX_STRETCH;
    }

    long hopMillis(long nowMillis) {
        if (isLineSlow(nowMillis)) {
            return maxHopMillis();
        }
        long measured = Math.max(
                answers.isEmpty() || !isRecent(answers.getLast(), nowMillis) ? 0 : quartileMillis,
                isRecent(ownDelay, nowMillis) ? ownDelay.millis() : 0);
        return Math.clamp(MARGIN * measured, limits.hopMillis(), limits.hopMillis() * MAX_STRETCH);
    }

    /**
     * Returns how long a relay may be silent before another path is tried beside it, which never happens on a slow line or a busy machine.
     *
     * @param roundTripMillis of the link to the first hop
     */
    long detourMillis(long roundTripMillis, long nowMillis) {
        long minMillis = unansweredAtMillis > nowMillis - ALERT_MILLIS ? quickMillis() / 2 : quickMillis();
        return isLineSlow(nowMillis)
                        || wasDelayedSince(nowMillis - BUSY_MILLIS)
                        || wasOverloadedWithin(BUSY_MILLIS, nowMillis)
                ? Long.MAX_VALUE
                : Math.max(minMillis, MARGIN * Math.max(quartileMillis, roundTripMillis));
    }

    /** Lengthens a time in the proportion in which the timeout of a hop has grown. */
    long stretch(long millis, long nowMillis) {
        return millis * hopMillis(nowMillis) / limits.hopMillis();
    }

    /** Returns how long a handshake may wait in this relay's queue. Other nodes can observe the limit, so it depends only on this node's own delay. */
    long maxQueuedMillis(long nowMillis) {
        return stretchByOwnDelay(CreateResponder.MOST_QUEUED_MILLIS, nowMillis);
    }

    /** Lengthens a time that other nodes can observe. */
    long stretchByOwnDelay(long millis, long nowMillis) {
        return isSlowItself(nowMillis)
                ? Math.min(limits.hopMillis() * MAX_STRETCH, MARGIN * ownDelay.millis()) * millis / limits.hopMillis()
                : millis;
    }

    /** Returns whether this node has been short of processor time within the last minute. */
    boolean isSlowItself(long nowMillis) {
        return isRecent(ownDelay, nowMillis);
    }

    /** Returns whether the node should build fewer circuits. Slow answers alone are no overload, because a line through Tor or a satellite is always slow. */
    boolean isOverloaded(long nowMillis) {
        return wasOverloadedWithin(MEMORY_MILLIS, nowMillis);
    }

    private boolean wasOverloadedWithin(long millis, long nowMillis) {
        return hopMillis(nowMillis) > limits.hopMillis()
                && Math.max(timedOutAtMillis, ownDelay.atMillis()) > nowMillis - millis;
    }

    int maxBuilding(long nowMillis) {
        return isOverloaded(nowMillis) ? Math.min(building, limits.maxBuilding()) : limits.maxBuilding();
    }

    private static boolean isRecent(Sample sample, long nowMillis) {
        return sample.atMillis() > nowMillis - MEMORY_MILLIS;
    }
}
