package org.nonos.mesh.trust.fee;

/** How much a node lets others owe it. */
final class Credit {

    /** For a peer that has never repaid anything. */
    static final long FIRST_UNITS = 1 << 16;

    /** For a peer whose score is 1. */
    static final long MOST_UNITS = 1 << 24;

    /** For all peers together. */
    static final long TOTAL_UNITS = 1 << 26;

    /** The smallest ring or bill. */
    static final long LEAST_SUM = 1 << 10;

    private Credit() {}

    /** A power of two, so that it changes seldom and tells the peer little of its score; 0 without a score. */
    static long of(double score, long repaid) {
        return Long.highestOneBit(Math.min(FIRST_UNITS + repaid, (long) (MOST_UNITS * score)));
    }

    /** The largest round sum within it, or 0: what is cleared or billed does not follow single uses. */
    static long roundSum(long units) {
        return units < LEAST_SUM ? 0 : Long.highestOneBit(Math.min(units, MOST_UNITS));
    }
}
