package org.nonos.mesh.state.serve;

/**
 * How many keys this node puts into sketches for others: each asks under a key of its own, so none can be used twice. Two
 * million a second, about a quarter of one thread's time, with a burst of as many again.
 */
final class SketchAllowance {

    static final long KEYS_PER_SECOND = 2_000_000;

    private long spentUntilMillis = Long.MIN_VALUE / 2;

    /** Whether there is time for a sketch of so many keys; if so, it is spent. */
    boolean allows(int keys, long nowMillis) {
        if (spentUntilMillis - nowMillis > 1_000) {
            return false;
        }
        spentUntilMillis = Math.max(spentUntilMillis, nowMillis) + keys * 1_000L / KEYS_PER_SECOND;
        return true;
    }
}
