package org.nonos.mesh.gateway.event;

/**
 * Says what has become of an operator event that this node was asked to send.
 *
 * @param waitMillis says when a refused event may be sent again, and is 0 for a stored one
 */
public record SendOutcome(Kind kind, long waitMillis) {
    static final SendOutcome STORED = new SendOutcome(Kind.STORED, 0);

    public enum Kind {
        STORED,
        /** The node has exceeded the rate of an open mesh. */
        TOO_FAST,
        /** The node keeps too many events that no peer has fetched. */
        UNDELIVERED
    }
}
