package org.nonos.mesh.simulator.mesh;

import java.util.List;

/**
 * Describes a crowd: one node publishes a capsule, and all others fetch it at the same moment.
 *
 * @param nodes the number of nodes, including the publisher and the liars
 * @param insertedBytes if positive, all nodes have a previous version that lacks this many bytes in its middle
 * @param natShare the share of the honest fetchers that nobody can dial
 * @param liars the conduct of each fetcher that lies
 * @param publisherLeaves whether the publisher is killed as soon as each generation has reached one honest fetcher
 * @param settleSeconds the time between the last node's arrival and the publication
 */
record CrowdPlan(
        int nodes,
        double publisherMbit,
        double fetcherMbit,
        int capsuleBytes,
        int insertedBytes,
        double natShare,
        List<Conduct> liars,
        boolean publisherLeaves,
        int settleSeconds,
        long seed) {

    static final int BYTES_PER_MBIT = 125_000;

    /** Proofs, cells, TLS and TCP/IP add 7 % to the content. */
    private static final double FRAMING = 1.07;

    private static final int HOPS = 3;

    int honestFetchers() {
        return nodes - 1 - liars.size();
    }

    /** No crowd can be faster: the publisher must send one copy, and each delivery crosses three uplinks. */
    double boundSeconds() {
        double allMbit = publisherMbit + (nodes - 1) * fetcherMbit;
        return Math.max(copyBytes() / publisherMbit, leastBytes() / allMbit) / BYTES_PER_MBIT;
    }

    /** Returns what all nodes together must send at least. */
    double leastBytes() {
        return HOPS * honestFetchers() * copyBytes();
    }

    private double copyBytes() {
        return FRAMING * (insertedBytes > 0 ? insertedBytes : capsuleBytes);
    }
}
