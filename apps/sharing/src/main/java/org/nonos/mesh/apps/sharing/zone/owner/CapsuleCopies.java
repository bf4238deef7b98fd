package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * This node's stored capsules, as the labels of owned zones need them. No call contacts another node. Calls block, and
 * throw a {@link ZoneFailure} if the capsule store does not answer or refuses them.
 */
public interface CapsuleCopies {
    /** Who is known to offer a capsule. A copy that this node keeps without offering it does not count. */
    enum Offer {
        /** This node offers it. */
        OWN,
        /** Only other nodes offer it. */
        FOREIGN,
        /** No offer is known, and this node has published the capsule or has never heard of it. */
        NONE,
        /** No offer is known, but another node has published the capsule and may still offer it. */
        ONLY_PUBLISHER
    }

    /** Returns the names of all owners that keep copies, including those that are not labels. */
    Set<String> owners();

    /** Durably replaces the capsules that this owner keeps. An empty set ends the owner. */
    void claim(String owner, Set<Bytes32> needed);

    Offer offerOf(Bytes32 capsule);
}
