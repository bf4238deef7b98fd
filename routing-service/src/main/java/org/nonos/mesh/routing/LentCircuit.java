package org.nonos.mesh.routing;

import org.nonos.mesh.routing.path.Path;

/**
 * A circuit that its user has to itself until it is released.
 *
 * @param drainAtMillis since 1970; from here on new work belongs on another circuit
 * @param endsAtMillis the circuit is destroyed, whoever uses it
 */
public record LentCircuit(long handle, Path path, long drainAtMillis, long endsAtMillis, CircuitFare fare) {}
