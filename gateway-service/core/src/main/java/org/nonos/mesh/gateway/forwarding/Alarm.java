package org.nonos.mesh.gateway.forwarding;

/**
 * The earliest of the times at which something may be due, on the steady clock. Nothing is taken back: when it rings, its
 * owner looks at all that it stands for and sets it anew. So it may ring for nothing, but never too late.
 */
final class Alarm {
    private static final long NEVER = Long.MAX_VALUE;

    private final long grainMillis;
    private long atMillis = NEVER;

    /** @param grainMillis times are rounded up to a multiple of it, so that many deadlines share one look */
    Alarm(long grainMillis) {
        this.grainMillis = grainMillis;
    }

    /** @param millis {@link Long#MAX_VALUE}: never */
    void at(long millis) {
        if (millis <= atMillis - grainMillis) {
            atMillis = Math.ceilDiv(millis, grainMillis) * grainMillis;
        }
    }

    /** Sets the alarm for the rare deadline that is too short to be rounded. */
    void exactlyAt(long millis) {
        atMillis = Math.min(atMillis, millis);
    }

    /** For what is due once this time has passed. */
    void after(long millis) {
        at(millis + 1);
    }

    /** Whether its time has come; it is unset then. */
    boolean rings(long nowMillis) {
        if (nowMillis < atMillis) {
            return false;
        }
        atMillis = NEVER;
        return true;
    }

    long leftMillis(long nowMillis) {
        return atMillis == NEVER ? NEVER : Math.max(0, atMillis - nowMillis);
    }
}
