package org.nonos.mesh.gateway.event;

import java.util.Optional;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Says what has become of an operator event that this node was asked to send.
 *
 * @param waitMillis says when a refused event may be sent again, and is 0 for a stored one
 * @param earlier is the event that was sent with the same key before, in which case nothing new was stored
 */
public record SendOutcome(Kind kind, long waitMillis, Optional<Earlier> earlier) {
    static final SendOutcome STORED = new SendOutcome(Kind.STORED, 0);

    /** Names an event that this node has sent. */
    public record Earlier(Bytes32 eventId, long atMillis) {}

    SendOutcome(Kind kind, long waitMillis) {
        this(kind, waitMillis, Optional.empty());
    }

    public enum Kind {
        STORED,
        /** The node has exceeded the rate of an open mesh. */
        TOO_FAST,
        /** The node keeps too many events that no peer has fetched. */
        UNDELIVERED
    }
}
