package org.nonos.mesh.state.fetch;

/**
 * How fast a leg answers. An answer time runs from a request to its answer, and so includes the requests queued before
 * it. A gap runs from one answer to the next while the leg has work, and so does not.
 */
final class LegPace {

    /** The weight of a new answer time against the mean so far, as in RFC 6298. */
    private static final double SMOOTHING = 0.125;

    /** Answers come in bursts, and this many gaps span several of them. */
    private static final int KEPT_GAPS = 16;

    /** Fewer gaps may all lie within one burst. */
    private static final int MIN_GAPS = 3;

    /** This many answers span two generations. */
    private static final int KEPT_WAITS = 8;

    private final long[] gapsMillis = new long[KEPT_GAPS];
    private long gaps;
    private boolean heard;
    private double meanAnswerMillis;
    private long latestAnswerMillis;
    private long quickestAnswerMillis;
    private double meanGapMillis;
    private long longestGapMillis;
    private final long[] waitsMillis = new long[KEPT_WAITS];
    private long allWaitsMillis;
    private long answers;

    /**
     * @param answerMillis how long ago the answered request was made
     * @param silentMillis how long ago the leg last answered, or got work after having none
     */
    void answered(long answerMillis, long silentMillis) {
        if (silentMillis < answerMillis) {
            addGap(silentMillis);
        }
        meanAnswerMillis = heard ? meanAnswerMillis + SMOOTHING * (answerMillis - meanAnswerMillis) : answerMillis;
        quickestAnswerMillis = heard ? Math.min(quickestAnswerMillis, answerMillis) : answerMillis;
        latestAnswerMillis = answerMillis;
        heard = true;
        int slot = (int) (answers++ % KEPT_WAITS);
        allWaitsMillis += silentMillis - waitsMillis[slot];
        waitsMillis[slot] = silentMillis;
    }

    private void addGap(long millis) {
        gapsMillis[(int) (gaps % KEPT_GAPS)] = millis;
        gaps++;
        long allMillis = 0;
        longestGapMillis = 0;
        for (long gapMillis : gapsMillis) {
            allMillis += gapMillis;
            longestGapMillis = Math.max(longestGapMillis, gapMillis);
        }
        meanGapMillis = (double) allMillis / Math.min(gaps, KEPT_GAPS);
    }

    /** Whether the leg has answered at all. Until then, all times are 0. */
    boolean isHeard() {
        return heard;
    }

    /** Whether enough gaps have been measured to tell the leg's rate. */
    boolean hasRate() {
        return gaps >= MIN_GAPS;
    }

    double meanAnswerMillis() {
        return meanAnswerMillis;
    }

    /** The mean lags behind while a queue builds up, so the latest answer time counts if it is longer. */
    double expectedAnswerMillis() {
        return Math.max(meanAnswerMillis, (double) latestAnswerMillis);
    }

    /** This is about one round trip without a queue. */
    long quickestAnswerMillis() {
        return quickestAnswerMillis;
    }

    /** Returns the working time that a recent answer took. Unlike a gap, it includes the round trip after each pause. */
    double shardMillis() {
        return (double) allWaitsMillis / Math.clamp(answers, 1, KEPT_WAITS);
    }

    double meanGapMillis() {
        return meanGapMillis;
    }

    long longestGapMillis() {
        return longestGapMillis;
    }
}
