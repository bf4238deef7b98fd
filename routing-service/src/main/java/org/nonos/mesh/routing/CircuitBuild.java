package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.path.Path;

/** A circuit under construction. Belongs to {@link CircuitBuilder}, which alone changes it. */
final class CircuitBuild {

    final long handle;
    final Path path;
    final CircuitFare fare;
    /** Who waits for it; empty for one that is built ahead. */
    final Optional<CircuitRequest> request;

    final long startedAtMillis;
    /** Whether it is to wait for one more hop; see {@link CircuitStems}. */
    boolean isStem;

    /** Whether it goes on from a stem, and no hop has answered since. Any of its hops may then be the silent one. */
    boolean isUntested;

    /** Whether its silence has already led to a search for another path. */
    boolean isStalled;

    /** Whether that silence has been put down to its next relay. */
    boolean isOvertaken;

    /** This is true once a hop of this build has answered late or has timed out. */
    boolean wasDelayed;

    int hopsDone;
    private int hopsProven;
    /** Holds the digest of the onion key under which each hop has answered. */
    final List<Bytes32> onionKeys = new ArrayList<>();
    /** When the last request went out. */
    long askedAtMillis;

    /** The hop whose answer is awaited; null while its record is. */
    @Nullable
    AskedHop asked;

    /** @param proven whether it was asked with an anchor of its own */
    record AskedHop(CircuitHandshake.Pending handshake, boolean proven, Bytes32 onionKey) {}

    CircuitBuild(long handle, Path path, CircuitFare fare, Optional<CircuitRequest> request, long steadyMillis) {
        this.fare = fare;
        this.handle = handle;
        this.path = path;
        this.request = request;
        this.startedAtMillis = steadyMillis;
    }

    /** Goes on from this stem. */
    CircuitBuild extendedTo(Path whole, CircuitFare paying, CircuitRequest asker, long steadyMillis) {
        CircuitBuild longer = new CircuitBuild(handle, whole, paying, Optional.of(asker), steadyMillis);
        longer.isUntested = true;
        longer.hopsDone = hopsDone;
        longer.hopsProven = hopsProven;
        longer.onionKeys.addAll(onionKeys);
        return longer;
    }

    /** A hop had no anchor when it was asked, as just after its start. As a stem, this would pass that on to a later circuit. */
    boolean isPartlyProven() {
        return hopsProven > 0 && hopsProven < hopsDone;
    }

    CircuitPurpose purpose() {
        return request.map(it -> it.purpose).orElse(CircuitPurpose.GENERAL);
    }

    NodeId nextHop() {
        return path.hops().get(hopsDone);
    }

    NodeId hop(int number) {
        return path.hops().get(Math.clamp(number, 0, path.hops().size() - 1));
    }

    void answered(Bytes32 onionKey, boolean proven) {
        onionKeys.add(onionKey);
        isUntested = false;
        hopsDone++;
        hopsProven += proven ? 1 : 0;
        asked = null;
    }

    boolean awaitsDestination() {
        return hopsDone == path.hops().size() - 1;
    }

    boolean isComplete() {
        return hopsDone == path.hops().size();
    }

    OriginCircuit finished(long steadyMillis) {
        return new OriginCircuit(
                handle, path, List.copyOf(onionKeys), fare, hopsProven == hopsDone, startedAtMillis, steadyMillis);
    }

    /** @param aheadMillis what the time of day is more than the clock that only goes forward */
    CircuitDescription describe(List<Boolean> postQuantum, long aheadMillis) {
        return new CircuitDescription(
                handle,
                CircuitDescription.State.BUILDING,
                false,
                path,
                postQuantum,
                false,
                startedAtMillis + aheadMillis,
                0,
                0,
                0,
                0,
                fare.order().fare(),
                0,
                0);
    }
}
