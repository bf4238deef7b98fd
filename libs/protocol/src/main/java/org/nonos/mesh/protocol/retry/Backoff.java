package org.nonos.mesh.protocol.retry;

/**
 * Describes pauses that double with each failure, so that retries never add to the overload that may have caused the failures.
 * The caller keeps either its count of failures or its last pause.
 */
public record Backoff(long firstMillis, long maxMillis) {

    public Backoff {
        if (firstMillis < 1 || maxMillis < firstMillis) {
            throw new IllegalArgumentException(
                    "Pauses cannot grow from " + firstMillis + " ms to " + maxMillis + " ms.");
        }
    }

    /** Returns the pause after a failure that followed this many others in a row. */
    public long pauseMillis(int earlierFailures) {
        return earlierFailures >= Long.numberOfLeadingZeros(firstMillis) - 1
                ? maxMillis
                : Math.min(maxMillis, firstMillis << Math.max(0, earlierFailures));
    }

    /** Returns the pause that follows the given one. After a pause of 0 comes the first. */
    public long after(long lastMillis) {
        return lastMillis > maxMillis / 2 ? maxMillis : Math.max(firstMillis, 2 * lastMillis);
    }
}
