package org.nonos.mesh.gateway;

import org.nonos.mesh.onion.circuit.CircuitPurpose;

/**
 * Bounds of the circuits that streams share. Exposed as {@code mesh.gateway.service-limits.*}; zero or less takes the default.
 *
 * @param maxSharedCircuits circuits held at a time
 * @param sharedCircuitIdleMillis how long such a circuit waits for the next connection of the same program
 */
public record SharedCircuitLimits(int maxSharedCircuits, int sharedCircuitIdleMillis) {

    /** A key cycle costs as many cells as a new circuit, so an idle circuit of background work ends before its first key cycle. */
    private static final int BACKGROUND_IDLE_MILLIS = 40_000;

    public SharedCircuitLimits {
        maxSharedCircuits = maxSharedCircuits <= 0 ? 192 : maxSharedCircuits;
        sharedCircuitIdleMillis = sharedCircuitIdleMillis <= 0 ? 60_000 : sharedCircuitIdleMillis;
    }

    /**
     * Returns how long a circuit waits for its next stream.
     *
     * @param recurs whether the circuit has vanguards, as those of a zone's owner and followers have
     */
    public int idleMillis(CircuitPurpose purpose, boolean recurs) {
        return recurs && (purpose == CircuitPurpose.DIRECTORY || purpose == CircuitPurpose.MIRROR)
                ? Math.min(sharedCircuitIdleMillis, BACKGROUND_IDLE_MILLIS)
                : sharedCircuitIdleMillis;
    }
}
