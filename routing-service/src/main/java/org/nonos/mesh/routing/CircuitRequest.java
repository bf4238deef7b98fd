package org.nonos.mesh.routing;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.PathRequest;

/** A request for a circuit that waits, and what was tried for it. Belongs to {@link CircuitRequests}. */
final class CircuitRequest {

    final PathRequest path;
    final CircuitPurpose purpose;
    final Secrecy secrecy;
    final FareOrder fare;
    final Borrower borrower;
    final long deadlineMillis;

    /** Until then it prefers waiting to a short path. */
    final long patientUntilMillis;

    final Set<NodeId> failedAt = new HashSet<>();
    /** Holds the relay that was last found frozen or out of service. A path goes around it even if it is shorter, where the rule allows that. */
    Set<NodeId> outOfService = Set.of();

    int attempts;

    /** How many hops the longest path had when a short one was last drawn for it. */
    int hopsOffered;

    /** Whether it waits up to {@link RoutingLimits#longestAcquireMillis}, for dead links to time out or for a slow destination. */
    boolean prolonged;

    /** The next attempt takes this path again, whose links stand by now. */
    Optional<Path> toRepeat = Optional.empty();

    /** Whether the latest attempt was the second on its path. */
    boolean repeated;

    long nextAttemptMillis = Long.MIN_VALUE;

    boolean building;
    private String lastFailure = "";

    CircuitRequest(
            PathRequest path,
            CircuitPurpose purpose,
            Secrecy secrecy,
            FareOrder fare,
            Borrower borrower,
            long deadlineMillis,
            long patientUntilMillis) {
        this.fare = fare;
        this.path = path;
        this.purpose = purpose;
        this.secrecy = secrecy;
        this.borrower = borrower;
        this.deadlineMillis = deadlineMillis;
        this.patientUntilMillis = patientUntilMillis;
    }

    void failed(String reason) {
        building = false;
        lastFailure = reason;
    }

    /** Returns whether the only path is shorter than one that this node has known. */
    boolean hasOnlyShortPath() {
        return !building && lastFailure.equals(CircuitRefusals.SHORT_PATH);
    }

    /** The mesh, as it is known, has no path for it. */
    boolean hasNoPath() {
        return hasOnlyShortPath() || (!building && lastFailure.equals("no-path"));
    }

    String lastFailure() {
        return lastFailure;
    }
}
