package org.nonos.mesh.gateway;

/**
 * Bounds of the circuits that streams share. Exposed as {@code mesh.gateway.service-limits.*}; zero or less takes the default.
 *
 * @param maxSharedCircuits circuits held at a time
 * @param sharedCircuitIdleMillis how long such a circuit waits for the next connection of the same program
 */
public record SharedCircuitLimits(int maxSharedCircuits, int sharedCircuitIdleMillis) {

    public SharedCircuitLimits {
        maxSharedCircuits = maxSharedCircuits <= 0 ? 192 : maxSharedCircuits;
        sharedCircuitIdleMillis = sharedCircuitIdleMillis <= 0 ? 60_000 : sharedCircuitIdleMillis;
    }
}
