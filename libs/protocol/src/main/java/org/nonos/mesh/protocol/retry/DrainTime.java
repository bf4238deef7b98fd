package org.nonos.mesh.protocol.retry;

/**
 * Estimates until when written bytes may still be on their way over the slowest line that a node supports. The buffers of a circuit take
 * half a megabyte at once, so a writer that is done cannot expect to hear from its reader soon. It is not thread-safe.
 */
public final class DrainTime {

    /** Each timeout is enough for this many bytes. With 30 s that makes 2.2 kB/s, a third of a line of 64 kbit/s. */
    private static final int BYTES_PER_TIMEOUT = 64 * 1024;

    private final long timeoutMillis;
    private final long maxMillis;
    private long drainedAtMillis = Long.MIN_VALUE;

    /** @param maxBytes how much can be on its way at once */
    public DrainTime(long timeoutMillis, int maxBytes) {
        this.timeoutMillis = timeoutMillis;
        this.maxMillis = timeoutMillis * maxBytes / BYTES_PER_TIMEOUT;
    }

    public void wrote(long bytes, long nowMillis) {
        drainedAtMillis = Math.min(
                Math.max(drainedAtMillis, nowMillis) + timeoutMillis * bytes / BYTES_PER_TIMEOUT,
                nowMillis + maxMillis);
    }

    /** Returns when a wait that began at this time is over: one timeout after it, and after the written bytes can have arrived. */
    public long deadlineMillis(long sinceMillis) {
        return Math.max(sinceMillis, drainedAtMillis) + timeoutMillis;
    }
}
