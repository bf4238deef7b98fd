package org.nonos.mesh.onion.circuit;

/**
 * A circuit's place among those that carry one transfer side by side.
 *
 * @param transfer any number that tells this node's transfers apart; 0 for none
 * @param number from 0
 */
public record TransferLeg(long transfer, int number) {
    /** For a circuit that is on its own. */
    public static final TransferLeg NONE = new TransferLeg(0, 0);
}
