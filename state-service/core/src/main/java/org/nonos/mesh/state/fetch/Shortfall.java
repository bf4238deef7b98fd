package org.nonos.mesh.state.fetch;

/**
 * Measures how far a swarm falls short of the rate that a busy holder alone would give this fetch. When the shortfall is
 * large, the fetch asks the holder for everything. This rule bounds the delay that liars and slow members can cause.
 */
final class Shortfall {

    /** The swarm gets at least this long to get going. */
    private static final double GRACE_SECONDS = 3;

    /** In a large crowd the fair rate is tiny, and this floor keeps a short pause from sending everybody to the holder. */
    private static final double GRACE_SHARDS = 12;

    private int shardsPerSecond = 1;
    private double shards;
    private boolean tooLarge;

    void expect(int fairShardsPerSecond) {
        shardsPerSecond = Math.max(1, fairShardsPerSecond);
    }

    /** @param alone whether the fetch has no member left to try, so that it need not wait longer than the grace time */
    void pass(long millis, boolean alone) {
        double rate = alone ? limit() / GRACE_SECONDS : shardsPerSecond;
        shards = Math.min(limit(), shards + rate * millis / 1_000);
        tooLarge |= shards >= limit();
    }

    /** Counts a shard that the fetch got without asking a busy holder for everything. */
    void delivered() {
        shards = Math.max(0, shards - 1);
        tooLarge &= shards > limit() / 2;
    }

    private double limit() {
        return Math.max(GRACE_SHARDS, GRACE_SECONDS * shardsPerSecond);
    }

    boolean isTooLarge() {
        return tooLarge;
    }
}
