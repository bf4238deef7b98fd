package org.nonos.mesh.rollout;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.retry.Backoff;

/** Spaces the attempts at one release. Even a refused release is tried again, because a probe can fail on an overloaded machine. */
final class Retries {
    private static final long MAX_PAUSE_MILLIS = Duration.ofMinutes(20).toMillis();
    private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(2).toMillis(), MAX_PAUSE_MILLIS);
    private static final Backoff LONG_PAUSES = new Backoff(Duration.ofMinutes(1).toMillis(), MAX_PAUSE_MILLIS);
    /** Asking the node's own layer costs no traffic, and a site stays down until that layer is asked again. */
    private static final Backoff LOCAL_PAUSES =
            new Backoff(Duration.ofSeconds(2).toMillis(), Duration.ofSeconds(8).toMillis());

    private static final String LAYER_UNAVAILABLE = "layer-unavailable";
    /** A label can arrive before its capsule's records do, so the first faults of the network are not reported. */
    private static final int SILENT_FAILURES = 3;

    private final RandomGenerator random;
    private int failures;
    private long pauseMillis;
    private long dueAtMillis = Long.MIN_VALUE;
    private Optional<RolloutFailure> last = Optional.empty();
    private Optional<RolloutFailure> problem = Optional.empty();

    Retries(RandomGenerator random) {
        this.random = random;
    }

    /** Returns whether the failure is news for the operator. */
    boolean failed(RolloutFailure failure, long nowMillis) {
        boolean lasting = failure.kind() != RolloutFailure.Kind.TRANSIENT;
        failures++;
        last = Optional.of(failure);
        pauseMillis = pausesAfter(failure).after(pauseMillis);
        dueAtMillis = nowMillis + random.nextLong(pauseMillis / 2, pauseMillis + 1);
        if (!lasting && failures <= SILENT_FAILURES) {
            return false;
        }
        boolean news = problem.filter(it -> it.code().equals(failure.code())).isEmpty();
        problem = last;
        return news;
    }

    private static Backoff pausesAfter(RolloutFailure failure) {
        if (failure.kind() != RolloutFailure.Kind.TRANSIENT) {
            return LONG_PAUSES;
        }
        return failure.code().equals(LAYER_UNAVAILABLE) ? LOCAL_PAUSES : PAUSES;
    }

    /** Makes the next attempt due, and keeps the problem on show until that attempt succeeds. */
    void makeDue() {
        dueAtMillis = Long.MIN_VALUE;
    }

    /** Like {@link #makeDue}, and the later pauses begin short again. */
    void hurry() {
        pauseMillis = 0;
        makeDue();
    }

    /** Hurries only after a fault of the network. */
    void repaired() {
        if (last.filter(it -> it.kind() == RolloutFailure.Kind.TRANSIENT).isPresent()) {
            hurry();
        }
    }

    void reset() {
        resetUntil(Long.MIN_VALUE);
    }

    void resetUntil(long nextAtMillis) {
        failures = 0;
        pauseMillis = 0;
        dueAtMillis = nextAtMillis;
        last = Optional.empty();
        problem = Optional.empty();
    }

    long waitMillis(long nowMillis) {
        return dueAtMillis <= nowMillis ? 0 : dueAtMillis - nowMillis;
    }

    /** Returns the last failure, even if it is not reported yet. */
    Optional<RolloutFailure> last() {
        return last;
    }

    Optional<RolloutFailure> problem() {
        return problem;
    }
}
