package org.nonos.mesh.admin.fee;

/**
 * The account with one peer, in units.
 *
 * @param balance above 0: the peer owes
 * @param uncovered counted here, and in no cheque of the peer yet
 * @param locked in pending clearing loops
 */
public record AccountJson(
        String peer, long balance, long uncovered, long locked, long creditGiven, long creditGot, boolean linked) {}
