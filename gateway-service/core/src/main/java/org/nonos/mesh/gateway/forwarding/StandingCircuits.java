package org.nonos.mesh.gateway.forwarding;

import org.nonos.mesh.gateway.forwarding.Circuit.Origin;
import org.nonos.mesh.onion.cell.DestroyReason;
import org.nonos.mesh.onion.circuit.CircuitEnd;

/**
 * Finds circuits whose relay has frozen since they were built. Such a relay keeps its links for 20 s, and only the missing
 * confirmation of a new stream shows the fault. The circuit is then closed without blame, and its user asks for another.
 */
final class StandingCircuits {

    private static final long MIN_TIMEOUT_MILLIS = 1_000;
    private static final int TIMEOUT_ROUND_TRIPS = 4;

    /** A younger circuit has been built for its first stream, and another would be no better. */
    private static final long FRESH_MILLIS = 250;

    /** Behind more cells than these, a BEGIN may wait at a slow hop. */
    private static final int MAX_CELLS_AHEAD = 4;

    /** A tick that is later shows that this node has paused, so the answer may be waiting to be read. */
    private static final long LATE_TICK_MILLIS = 500;

    private final Circuits circuits;

    StandingCircuits(Circuits circuits) {
        this.circuits = circuits;
    }

    /** Begins to watch a circuit on which a stream is about to be opened. */
    void watch(Origin origin) {
        boolean fresh = origin.lastStream == 0 && circuits.nowMillis - origin.heardAtMillis < FRESH_MILLIS;
        long timeoutMillis = Math.max(MIN_TIMEOUT_MILLIS, TIMEOUT_ROUND_TRIPS * origin.roundTripMillis);
        if (!fresh
                && origin.cellsSinceHeard <= MAX_CELLS_AHEAD
                && timeoutMillis < circuits.limits.streamConnectTimeoutMillis()) {
            origin.answerDueMillis = Math.min(origin.answerDueMillis, circuits.nowMillis + timeoutMillis);
            circuits.circuitAlarm.exactlyAt(origin.answerDueMillis);
        }
    }

    void tick(Origin origin) {
        long lateMillis = circuits.nowMillis - origin.answerDueMillis;
        if (lateMillis >= 0 && circuits.line.isSlow()) {
            origin.answerDueMillis = Long.MAX_VALUE;
        } else if (lateMillis > LATE_TICK_MILLIS) {
            origin.answerDueMillis = circuits.nowMillis + LATE_TICK_MILLIS;
        } else if (lateMillis >= 0) {
            circuits.closeOrigin(origin, DestroyReason.FINISHED, CircuitEnd.UNANSWERED);
            return;
        }
        circuits.circuitAlarm.exactlyAt(origin.answerDueMillis);
    }
}
