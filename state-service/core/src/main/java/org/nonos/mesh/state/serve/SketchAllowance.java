package org.nonos.mesh.state.serve;

/**
 * How many keys this node puts into sketches for others: each asks under a key of its own, so none can be used twice. Two
 * million a second, about a quarter of one thread's time, with a burst of as many again.
 */
final class SketchAllowance {

    static final long KEYS_PER_SECOND = 2_000_000;

    /** The core does nothing else while it makes a sketch, so a larger subtree is refused, and the asker walks it. */
    static final int MAX_KEYS = 65_536;

    private long spentUntilMicros = Long.MIN_VALUE / 2;

    /** Whether there is time for a sketch of so many keys; if so, it is spent. */
    boolean allows(int keys, long nowMillis) {
        long nowMicros = 1_000 * nowMillis;
        if (keys > MAX_KEYS || spentUntilMicros > nowMicros + 1_000_000) {
            return false;
        }
        spentUntilMicros = Math.max(spentUntilMicros, nowMicros) + keys * 1_000_000L / KEYS_PER_SECOND;
        return true;
    }
}
