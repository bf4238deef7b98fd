package org.nonos.mesh.ctl.client;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The pauses of one wait: a twentieth of the time so far, so that short work is not held up and long work is not disturbed. */
public final class Polling {

    private static final long MIN_PAUSE_MILLIS = 10;
    private static final long MAX_PAUSE_MILLIS = 500;

    private final long begunNanos = System.nanoTime();

    public void pause() throws InterruptedException {
        Thread.sleep(Math.clamp(elapsedMillis() / 20, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
    }

    /** Returns false if the wait has lasted that long. */
    public boolean pauseWithin(Duration timeout) throws InterruptedException {
        pause();
        return elapsedMillis() < timeout.toMillis();
    }

    /** Repeats a call while it fails in a way that may pass. */
    public static <T> T retry(Duration timeout, Predicate<CtlFailure> temporary, Supplier<T> call)
            throws InterruptedException {
        Polling polling = new Polling();
        while (true) {
            try {
                return call.get();
            } catch (CtlFailure e) {
                if (!temporary.test(e) || !polling.pauseWithin(timeout)) {
                    throw e;
                }
            }
        }
    }

    private long elapsedMillis() {
        return (System.nanoTime() - begunNanos) / 1_000_000;
    }
}
