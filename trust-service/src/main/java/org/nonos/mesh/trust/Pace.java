package org.nonos.mesh.trust;

import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.retry.Backoff;

/**
 * How often a node speaks. Every statement reaches every node, so in a large mesh each node speaks more rarely, and what one
 * node hears in an hour stays the same.
 *
 * @param nodes how many this node knows of, itself included
 * @param intervalMillis between two summaries to one peer in a small mesh, while the two differ
 */
record Pace(IntSupplier nodes, long intervalMillis) {

    /** Up to so many nodes, everything is told to everybody at once. */
    static final int SMALL_MESH = 16;

    static final int GOSSIPING_MESH = 128;

    /** Between two batches of statements in the whole mesh, on average. */
    private static final long MESH_BATCH_MILLIS = 180_000;

    private static final int LONGEST_QUIET_INTERVALS = 90;

    // Anybody can make the mesh look larger; these bound what that does.
    private static final long LONGEST_ROUND_MILLIS = 3_600_000;
    private static final long LONGEST_BATCH_MILLIS = 2 * 86_400_000L;

    boolean isSmall() {
        return nodes.getAsInt() <= SMALL_MESH;
    }

    /** Whether what waits for no batch goes out by gossip. Each peer of an offender states it, and all would hear each. */
    boolean gossipsOffences() {
        return nodes.getAsInt() <= GOSSIPING_MESH;
    }

    /** In a small mesh, a node repeats itself to a peer after these pauses, for as long as the two agree. */
    Backoff quiet() {
        return new Backoff(intervalMillis, LONGEST_QUIET_INTERVALS * intervalMillis);
    }

    /** In a large mesh, between two questions to one peer drawn at random. */
    long roundMillis() {
        return Math.min(LONGEST_ROUND_MILLIS, intervalMillis * nodes.getAsInt() / 2);
    }

    /** In a large mesh, between two batches of this node's statements. */
    long batchMillis() {
        return Math.min(LONGEST_BATCH_MILLIS, MESH_BATCH_MILLIS * nodes.getAsInt());
    }

    /** Up to a fifth less, which keeps the nodes of a mesh from falling into step. */
    static long jittered(long millis, RandomGenerator random) {
        return millis - random.nextLong(millis / 5 + 1);
    }
}
