package org.nonos.mesh.routing;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.Traffic;

/** A circuit that starts here and stands. Belongs to {@link CircuitPool}, which alone changes it. */
final class OriginCircuit {

    final long handle;
    final Path path;
    /** Holds the digest of the onion key under which each hop has answered. */
    final List<Bytes32> onionKeys;

    final CircuitFare fare;
    /** Every hop answered to a fresh anchor of its own. */
    final boolean proven;

    final long createdAtMillis;
    final long readyAtMillis;

    CircuitPurpose purpose = CircuitPurpose.GENERAL;
    final FirstAnswer firstAnswer = new FirstAnswer();

    final CircuitRate rate;

    CircuitState state;
    RoutingInput.CircuitUse use;
    /** How much of its use has become evidence. */
    long observedMebibytes;

    /** For a short circuit, the hops of the longest path when it was drawn, or its own if they are more. */
    int hopsOffered;

    /** Holds the relays around which this short circuit is a detour, for as long as they count as out of service. */
    Set<NodeId> avoided = Set.of();

    /** When a short circuit has to make way for a longer path. */
    long replaceAtMillis = Long.MAX_VALUE;

    /** Whether one of its hops has said that it will stop. */
    boolean hopStops;

    /** Whether it has been counted for its relays. */
    boolean hasHeld;

    /** Null until it is first lent. */
    @Nullable
    Traffic traffic;

    /** @param createdAtMillis when its first hop was asked; as all times here of the clock that only goes forward */
    OriginCircuit(
            long handle,
            Path path,
            List<Bytes32> onionKeys,
            CircuitFare fare,
            boolean proven,
            long createdAtMillis,
            long readyAtMillis) {
        this.fare = fare;
        this.handle = handle;
        this.path = path;
        this.onionKeys = onionKeys;
        this.proven = proven;
        this.createdAtMillis = createdAtMillis;
        this.readyAtMillis = readyAtMillis;
        this.rate = new CircuitRate(readyAtMillis);
        this.state = new CircuitState.Idle(readyAtMillis);
        this.use = new RoutingInput.CircuitUse(handle, 0, 0, 0);
    }

    /** A hidden service's circuit is not reused, because a destination with a ready circuit would answer sooner than others. */
    boolean isReusable() {
        return purpose == CircuitPurpose.GENERAL;
    }

    long ageMillis(long steadyMillis) {
        return steadyMillis - createdAtMillis;
    }

    NodeId firstHop() {
        return path.hops().getFirst();
    }

    /** Notes the relays that the circuit's request has found out of service. */
    void avoids(Set<NodeId> relays) {
        avoided = path.isShort() ? Set.copyOf(relays) : Set.of();
    }

    boolean isIdle() {
        return state instanceof CircuitState.Idle;
    }

    /** Far in the future for one that is in use. */
    long idleSinceMillis() {
        return state instanceof CircuitState.Idle(long sinceMillis) ? sinceMillis : Long.MAX_VALUE;
    }

    /** @param aheadMillis what the time of day is more than the clock that only goes forward */
    CircuitDescription describe(List<Boolean> postQuantum, long aheadMillis) {
        return new CircuitDescription(
                handle,
                state instanceof CircuitState.Draining
                        ? CircuitDescription.State.DRAINING
                        : CircuitDescription.State.READY,
                !isIdle(),
                path,
                postQuantum,
                proven,
                createdAtMillis + aheadMillis,
                readyAtMillis - createdAtMillis,
                use.bytesIn(),
                use.bytesOut(),
                use.openStreams(),
                fare.order().fare(),
                use.paidHops(),
                use.spentUnits());
    }
}
