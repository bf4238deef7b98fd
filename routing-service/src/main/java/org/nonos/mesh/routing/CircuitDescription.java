package org.nonos.mesh.routing;

import java.util.List;
import org.nonos.mesh.routing.path.Path;

/**
 * A circuit that starts here, for the operator.
 *
 * @param postQuantum says for each hop whether it has answered under an onion key that its pinned ML-DSA key has signed
 * @param proven whether every hop was bound to a fresh cycle anchor of its own when it was built
 */
public record CircuitDescription(
        long handle,
        State state,
        boolean leased,
        Path path,
        List<Boolean> postQuantum,
        boolean proven,
        long createdAtMillis,
        long buildMillis,
        long bytesIn,
        long bytesOut,
        int openStreams,
        int fare,
        int paidHops,
        long spentUnits) {

    /** What a circuit is doing. */
    public enum State {
        BUILDING,
        READY,
        /** Takes no new work; its successor is there or being built. */
        DRAINING
    }
}
