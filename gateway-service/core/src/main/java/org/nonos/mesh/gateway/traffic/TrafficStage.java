package org.nonos.mesh.gateway.traffic;

import java.util.Arrays;

/** Says how close a node is to its monthly traffic limit. Each stage includes the restrictions of the earlier ones. */
public enum TrafficStage {
    NORMAL(0),
    /** The node announces that it no longer relays, and stops serving the content of strangers. */
    SAVING(90),
    /** The node also refuses to relay for those who have missed or ignored the announcement. */
    REFUSING(95),
    /** The node has no links until the next period begins. */
    EXHAUSTED(100);

    private final int fromPercent;

    TrafficStage(int fromPercent) {
        this.fromPercent = fromPercent;
    }

    /** Returns the stage for this much traffic. A limit of 0 means that there is no limit. */
    static TrafficStage of(long usedBytes, long limitBytes) {
        return limitBytes == 0
                ? NORMAL
                : Arrays.stream(values())
                        .filter(stage -> 100.0 * usedBytes >= (double) stage.fromPercent * limitBytes)
                        .toList()
                        .getLast();
    }

    public boolean isAtLeast(TrafficStage other) {
        return fromPercent >= other.fromPercent;
    }
}
