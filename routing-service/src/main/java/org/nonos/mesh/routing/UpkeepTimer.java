package org.nonos.mesh.routing;

import org.nonos.mesh.protocol.core.Clocks;

/** Which ticks have work to do: the first after a change, after a deadline, or after the time of day was set. */
final class UpkeepTimer {

    private static final long CLOCK_SET_MILLIS = 1_000;

    private long dueAtMillis = Long.MIN_VALUE;
    private long aheadMillis;

    void changed() {
        dueAtMillis = Long.MIN_VALUE;
    }

    /** @param steadyMillis the earliest deadline */
    void restUntil(long steadyMillis, Clocks clocks) {
        dueAtMillis = steadyMillis;
        aheadMillis = clocks.wallMillis() - clocks.steadyMillis();
    }

    long idleMillis(Clocks clocks) {
        long steadyMillis = clocks.steadyMillis();
        boolean set = Math.abs(clocks.wallMillis() - steadyMillis - aheadMillis) >= CLOCK_SET_MILLIS;
        return set || steadyMillis >= dueAtMillis ? 0 : dueAtMillis - steadyMillis;
    }
}
