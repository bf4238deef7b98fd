package org.nonos.mesh.ctl.follow;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Keeps the process of the kept jobs alive until each running {@code --exec} has ended, because that command may be migrating data. */
public final class RunningHooks {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** A follow gets this many polls to record the hook's result, or to begin its rollback. */
    private static final int SETTLING_POLLS = 20;

    private static final AtomicInteger RUNNING = new AtomicInteger();
    private static volatile boolean awaited;

    private RunningHooks() {}

    /** Has this process wait for the hooks when it is told to stop. */
    public static void awaitAtExit() {
        awaited = true;
        Runtime.getRuntime().addShutdownHook(new Thread(RunningHooks::await));
    }

    static boolean areAwaited() {
        return awaited;
    }

    static void begin() {
        RUNNING.incrementAndGet();
    }

    static void end() {
        RUNNING.decrementAndGet();
    }

    private static void await() {
        if (RUNNING.get() > 0) {
            System.err.println("waiting until the command of --exec has ended");
            for (int quiet = 0; quiet < SETTLING_POLLS; quiet = RUNNING.get() > 0 ? 0 : quiet + 1) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }
}
