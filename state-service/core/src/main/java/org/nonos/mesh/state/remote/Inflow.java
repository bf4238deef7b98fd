package org.nonos.mesh.state.remote;

import java.util.Arrays;

/** Measures what arrives on all of a node's streams together, and so tells a slow line from a silent one. */
public final class Inflow {

    /** TCP can pause for seconds on a slow line, so a sign of such a line counts for this long. */
    private static final long HOLD_MILLIS = 10_000;

    private static final int WINDOW_SECONDS = 10;

    /** Above this rate, even three legs that share a line each bring a shard within about four seconds. */
    private static final long SLOW_BYTES_PER_SECOND = 48_000;

    /** A far node can make the line look slow, and must not hold a wait up without end. */
    private static final long MAX_EXTRA_MILLIS = 120_000;

    private final long[] bytesBySecond = new long[WINDOW_SECONDS];
    private long second;
    private long tricklingSinceMillis;
    private long tricklingUntilMillis = Long.MIN_VALUE;

    void arrived(int bytes, long nowMillis) {
        advance(nowMillis);
        bytesBySecond[Math.floorMod(second, WINDOW_SECONDS)] += bytes;
    }

    /** Notes a sign that bytes are on their way, but slowly. */
    void trickled(long nowMillis) {
        if (nowMillis >= tricklingUntilMillis) {
            tricklingSinceMillis = nowMillis;
        }
        tricklingUntilMillis = nowMillis + HOLD_MILLIS;
    }

    private void advance(long nowMillis) {
        long current = Math.floorDiv(nowMillis, 1_000);
        for (long passed = Math.max(second, current - WINDOW_SECONDS) + 1; passed <= current; passed++) {
            bytesBySecond[Math.floorMod(passed, WINDOW_SECONDS)] = 0;
        }
        second = current;
    }

    /** Returns the mean rate of the last ten seconds. */
    public long bytesPerSecond(long nowMillis) {
        advance(nowMillis);
        return Arrays.stream(bytesBySecond).sum() / WINDOW_SECONDS;
    }

    /** Returns whether bytes keep arriving, but so slowly that an answer may wait for long behind others. */
    public boolean isSlow(long nowMillis) {
        return nowMillis < tricklingUntilMillis && bytesPerSecond(nowMillis) < SLOW_BYTES_PER_SECOND;
    }

    /** Returns whether the line is slow, and has been measured for long enough to tell that it is below this rate. */
    public boolean staysBelow(long bytesPerSecond, long nowMillis) {
        return isSlow(nowMillis)
                && nowMillis - tricklingSinceMillis >= 1_000L * WINDOW_SECONDS
                && bytesPerSecond(nowMillis) < bytesPerSecond;
    }

    /** Returns whether a wait that would end at this time is over. On a slow line it lasts up to two minutes longer. */
    public boolean hasPassed(long deadlineMillis, long nowMillis) {
        return nowMillis >= deadlineMillis && (!isSlow(nowMillis) || nowMillis - deadlineMillis >= MAX_EXTRA_MILLIS);
    }
}
