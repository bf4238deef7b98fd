package org.nonos.mesh.gateway.follow;

import java.util.Optional;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneContext;

/** Spaces the attempts at one version. Even a refused version is tried again, because a probe can fail on an overloaded machine. */
final class Retries {

    private static final long MAX_PAUSE_MILLIS = 20 * Intervals.MINUTE;

    /** A label can arrive before its capsule's records do, so the first faults of the network are not reported. */
    private static final int SILENT_FAILURES = 3;

    private final ZoneContext context;
    private int failures;
    private long pauseMillis;
    private long dueAtMillis;
    private Optional<FollowFailure> problem = Optional.empty();

    Retries(ZoneContext context) {
        this.context = context;
        this.dueAtMillis = context.steadyMillis();
    }

    synchronized void failed(FollowFailure failure) {
        failures++;
        pauseMillis = Math.clamp(
                2 * pauseMillis, failure.isRefusal() ? Intervals.MINUTE : 2 * Intervals.SECOND, MAX_PAUSE_MILLIS);
        dueAtMillis = context.steadyMillis() + context.jitter(pauseMillis);
        if (failure.isRefusal() || failures > SILENT_FAILURES) {
            problem = Optional.of(failure);
        }
    }

    /** Makes the next attempt due, and keeps the problem on show until that attempt succeeds. */
    synchronized void hurry() {
        pauseMillis = 0;
        dueAtMillis = context.steadyMillis();
    }

    synchronized void reset() {
        hurry();
        failures = 0;
        problem = Optional.empty();
    }

    synchronized long waitMillis() {
        return Math.max(0, dueAtMillis - context.steadyMillis());
    }

    synchronized Optional<FollowFailure> problem() {
        return problem;
    }
}
