package org.nonos.mesh.admin.capsule;

import java.util.List;

/**
 * A circuit over which a fetch gets shards.
 *
 * @param state opening, open, draining, closed, lost or lied; none is open once the fetch is over
 * @param shards how many it delivered
 */
public record LegJson(int number, String holder, List<String> path, String anonymity, String state, int shards) {}
