package org.nonos.mesh.gateway.forwarding;

import java.util.random.RandomGenerator;

/**
 * When an idle link is due a cell of padding: after a random time, the larger of two uniform draws between two bounds
 * (Tor's padding-spec §2.2), so that records of traffic which note when a connection fell silent tell little.
 */
final class LinkPadding {

    private final RandomGenerator random;
    private int lowMillis;
    private int highMillis;
    private long activeAtMillis;
    private int waitMillis;

    /** Off until bounds are agreed. */
    LinkPadding(RandomGenerator random, long nowMillis) {
        this.random = random;
        this.activeAtMillis = nowMillis;
    }

    /** Takes other bounds; zeros: no padding. */
    void agree(int low, int high) {
        lowMillis = low;
        highMillis = high;
        draw();
    }

    private void draw() {
        int first = uniform();
        int second = uniform();
        waitMillis = Math.max(first, second);
    }

    private int uniform() {
        return lowMillis + random.nextInt(highMillis - lowMillis + 1);
    }

    /** A cell went or came. */
    void active(long nowMillis) {
        activeAtMillis = nowMillis;
    }

    boolean isOn() {
        return highMillis != 0;
    }

    /** Unless a cell goes or comes before. */
    long dueAtMillis() {
        return isOn() ? activeAtMillis + waitMillis : Long.MAX_VALUE;
    }

    /** True when a padding cell is to go now. */
    boolean due(long nowMillis) {
        if (nowMillis < dueAtMillis()) {
            return false;
        }
        activeAtMillis = nowMillis;
        draw();
        return true;
    }
}
