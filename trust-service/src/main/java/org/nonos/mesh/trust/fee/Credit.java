package org.nonos.mesh.trust.fee;

/** How much a node lets others owe it. */
final class Credit {

    /** For a peer without a score, such as a relay that has dialled for one circuit. Its debts are cleared at once. */
    static final long STRANGER_UNITS = 1 << 14;

    /** For all such peers together, since anybody can be many. */
    static final long STRANGERS_UNITS = 1 << 22;

    /** For a peer with a score that has never repaid anything. */
    static final long FIRST_UNITS = 1 << 16;

    /** For a peer whose score is 1. */
    static final long MOST_UNITS = 1 << 24;

    /** For all peers together. */
    static final long TOTAL_UNITS = 1 << 26;

    /** The smallest ring or bill. */
    static final long LEAST_SUM = 1 << 10;

    private Credit() {}

    /**
     * A power of two, so that it changes seldom and tells the peer little of its score.
     *
     * @param score below 0 for a peer that is distrusted: that gets none
     */
    static long of(double score, long repaid) {
        long earned = Long.highestOneBit(Math.min(FIRST_UNITS + repaid, (long) (MOST_UNITS * score)));
        return score < 0 ? 0 : Math.max(STRANGER_UNITS, earned);
    }

    static boolean isStrangers(long credit) {
        return credit <= STRANGER_UNITS;
    }

    /** The debt that may stand without being cleared. A stranger's link may never come back. */
    static long standing(long credit) {
        return isStrangers(credit) ? 0 : credit / 2;
    }

    /** The largest round sum within it, or 0: what is cleared or billed does not follow single uses. */
    static long roundSum(long units) {
        return units < LEAST_SUM ? 0 : Long.highestOneBit(Math.min(units, MOST_UNITS));
    }
}
