package org.nonos.mesh.discovery;

import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.retry.Backoff;

/** How dials to one node have gone, and when the next may be: after 2 s, doubling to 10 minutes. */
final class DialHistory {

    static final long FIRST_BACKOFF_MILLIS = 2_000;
    static final long LAST_BACKOFF_MILLIS = 600_000;
    private static final Backoff RETRIES = new Backoff(FIRST_BACKOFF_MILLIS, LAST_BACKOFF_MILLIS);
    static final int HOPELESS_FAILURES = 6;

    /** What became of a link that this node had chosen. */
    enum Loss {
        NONE,
        /** It broke, and no newer record has come since: the peer is gone, or beyond a partition. */
        UNHEARD,
        /** It broke, and the peer is in this mesh again. */
        HEARD_AGAIN
    }

    private int failures;
    private long notBeforeMillis = Long.MIN_VALUE;
    private Loss loss = Loss.NONE;

    int failures() {
        return failures;
    }

    boolean isHopeless() {
        return failures >= HOPELESS_FAILURES;
    }

    long notBeforeMillis() {
        return notBeforeMillis;
    }

    Loss loss() {
        return loss;
    }

    void allowAt(long atMillis) {
        notBeforeMillis = atMillis;
    }

    void forgive() {
        failures = 0;
    }

    void linked() {
        loss = Loss.NONE;
    }

    void lost() {
        loss = Loss.UNHEARD;
    }

    void heard() {
        if (loss == Loss.UNHEARD) {
            loss = Loss.HEARD_AGAIN;
            forgive();
        }
    }

    void backOff(long nowMillis, RandomGenerator random) {
        long wait = RETRIES.pauseMillis(failures);
        failures++;
        notBeforeMillis = nowMillis + wait / 2 + random.nextLong(wait / 2 + 1);
        if (loss == Loss.HEARD_AGAIN) {
            loss = Loss.NONE;
        }
    }
}
