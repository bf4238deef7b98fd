package org.nonos.mesh.gateway.service.stream;

import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.protocol.identity.NodeId;

/** Where an opener's legs come from. Calls block. */
public interface LegSource {

    /** A leg on which the far node opens a new stream and speaks first. */
    ByteStream first(long deadlineNanos) throws StreamFailure;

    /**
     * The same without waiting, where the far node has just accepted another. Reading it fails with {@link EndReason#RESOURCE_LIMIT} only
     * if the far node has declined it, so that no byte has reached its program.
     */
    default Optional<ByteStream> optimisticFirst() {
        return Optional.empty();
    }

    /** Whether a first leg has reached the far program. */
    default void greeted(boolean connected) {}

    /** The path of this index has proved faster, so later streams should begin on it. Does not block. */
    default void prefer(int legIndex) {}

    /**
     * A leg on which this node says to which stream it belongs.
     *
     * @param legIndex legs of different indexes run over different circuits
     * @param avoid relays of the other legs, shared only where there is no other way
     */
    ByteStream further(int legIndex, Set<NodeId> avoid, long deadlineNanos) throws StreamFailure;
}
