package org.nonos.mesh.apps.sharing.service.zone;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits on a virtual thread for states that announce no change. */
final class Conditions {

    private static final Duration POLL = Duration.ofMillis(20);

    private Conditions() {}

    /** Also returns at the timeout, and when the node stops. */
    static void await(Duration timeout, BooleanSupplier done) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!done.getAsBoolean()
                && System.nanoTime() - deadline < 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
