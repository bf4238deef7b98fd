package org.nonos.mesh.protocol.fee;

import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Units that the forwarding plane has counted on one link since its last count.
 *
 * @param earned what the peer owes more
 * @param seeded the part of that for circuits that end here
 * @param owed what this node owes more
 * @param spent the part of that for circuits that begin here
 * @param mark names this count, for {@link CreditLimit#mark}
 * @param congested whether a cell with precedence has waited for the link for more than 100 ms
 */
public record FareCount(NodeId peer, long earned, long seeded, long owed, long spent, long mark, boolean congested) {}
