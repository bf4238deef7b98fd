package org.nonos.mesh.ctl.client;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The pauses of one wait: a twentieth of the time so far, so that short work is not held up and long work is not disturbed.
 * An interrupt ends a pause with a {@link CtlFailure}, and the thread keeps its flag.
 */
public final class Polling {

    private static final long MIN_PAUSE_MILLIS = 10;
    private static final long MAX_PAUSE_MILLIS = 500;

    private final long begunNanos = System.nanoTime();
    private final long minPauseMillis;
    private final long maxPauseMillis;

    public Polling() {
        this(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
    }

    public Polling(long minPauseMillis, long maxPauseMillis) {
        this.minPauseMillis = minPauseMillis;
        this.maxPauseMillis = maxPauseMillis;
    }

    /** With pauses of one length. */
    public static Polling every(long millis) {
        return new Polling(millis, millis);
    }

    /** Repeats a call while it fails in a way that may pass. */
    public static <T> T retry(Duration timeout, Predicate<CtlFailure> temporary, Supplier<T> call) {
        return new Polling().repeat(timeout, temporary, call);
    }

    /** Like {@link #retry}, with the pauses of this wait. */
    public <T> T repeat(Duration timeout, Predicate<CtlFailure> temporary, Supplier<T> call) {
        while (true) {
            try {
                return call.get();
            } catch (CtlFailure e) {
                if (!temporary.test(e) || !pauseWithin(timeout)) {
                    throw e;
                }
            }
        }
    }

    public void pause() {
        sleep(Math.clamp(elapsedMillis() / 20, minPauseMillis, maxPauseMillis));
    }

    /** Returns false if the wait has lasted that long. */
    public boolean pauseWithin(Duration timeout) {
        pause();
        return !hasLasted(timeout);
    }

    public boolean hasLasted(Duration timeout) {
        return Duration.ofMillis(elapsedMillis()).compareTo(timeout) >= 0;
    }

    public long elapsedMillis() {
        return (System.nanoTime() - begunNanos) / 1_000_000;
    }

    static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CtlFailure(ExitCode.FAILED, "interrupted");
        }
    }
}
