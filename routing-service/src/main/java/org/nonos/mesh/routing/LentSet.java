package org.nonos.mesh.routing;

import java.util.List;

/**
 * Circuits for one transfer.
 *
 * @param legs one at least, unless some were given out early, and no more than were asked for
 * @param disjointness for people: "3 legs, no relay shared", "2 of 3 legs, relays shared"
 */
public record LentSet(List<LentCircuit> legs, String disjointness) {}
