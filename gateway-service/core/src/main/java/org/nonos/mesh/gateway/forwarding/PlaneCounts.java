package org.nonos.mesh.gateway.forwarding;

/** What the plane has done since its start, for the metrics. */
final class PlaneCounts {

    long ownCells;
    long relayedCells;
    long servedCells;
    long earnedUnits;
    long paddingSent;
    long paddingHeard;
    long linkCycles;
    /** Of them without a fresh proof at one of the two ends. */
    long unprovenCycles;

    long hopCycles;
    long hopRenewals;
    /** Circuits that were closed to free memory. */
    long shedCircuits;

    /** A cell of this circuit goes out or has come in. */
    void carried(Circuit circuit) {
        switch (circuit) {
            case Circuit.Origin _ -> ownCells++;
            case Circuit.Relayed it when it.next == null -> servedCells++;
            case Circuit.Relayed _ -> relayedCells++;
        }
    }
}
