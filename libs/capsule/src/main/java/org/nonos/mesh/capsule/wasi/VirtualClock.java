package org.nonos.mesh.capsule.wasi;

/** The time of a run. It advances by a microsecond with each read, and by any sleep at once. */
final class VirtualClock {
    static final long TICK_NANOS = 1_000;

    /** Real time, monotonic time, and the CPU time of process and thread. They all show the same. */
    private static final int CLOCKS = 4;

    private long nanos;

    VirtualClock(long nanos) {
        this.nanos = nanos;
    }

    static void requireKnown(int clockId) {
        ErrnoException.require(clockId >= 0 && clockId < CLOCKS, Errno.INVAL);
    }

    long read() {
        nanos += TICK_NANOS;
        return nanos;
    }

    /** The time, without advancing it. */
    long peek() {
        return nanos;
    }

    void sleepUntil(long deadlineNanos) {
        nanos = Math.max(nanos, deadlineNanos);
    }
}
