package org.nonos.mesh.gateway.event;

/**
 * Limits the age and the size of the events that the node keeps.
 *
 * @param journalBytes is for the node's own activity
 * @param operatorBytes is for the operator events of all nodes
 */
public record EventLimits(long retentionMillis, long journalBytes, long operatorBytes) {
    static final int MAX_FEEDS = 4_096;

    /** Own events that no peer has stored yet. Further ones are refused, so that none is evicted before it was delivered. */
    long undeliveredBytes() {
        return Math.min(4L << 20, operatorBytes / 4);
    }
}
