package org.nonos.mesh.admin.peer;

import java.util.List;

/**
 * A circuit that starts here.
 *
 * @param state building, ready or draining
 * @param anonymity "3 hops", or "reduced anonymity: …" with the reason
 * @param proven each hop was bound to a fresh cycle anchor of its own
 * @param fare 0 to 3; paid once it has carried some cells
 * @param paidHops how many of its hops are paid now
 * @param postQuantum says for each hop of the path whether its pinned ML-DSA key has signed the onion key that was used
 */
public record CircuitJson(
        String handle,
        String state,
        List<String> path,
        long createdAtMillis,
        int buildMillis,
        long bytesIn,
        long bytesOut,
        int openStreams,
        boolean reducedAnonymity,
        String anonymity,
        boolean proven,
        int fare,
        int paidHops,
        long spentUnits,
        List<Boolean> postQuantum) {}
