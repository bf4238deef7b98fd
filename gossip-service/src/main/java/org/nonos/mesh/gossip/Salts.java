package org.nonos.mesh.gossip;

import org.nonos.mesh.protocol.gossip.SaltedIds;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What follows from this start's secret: the salt that peers are told, and draws that they cannot foresee. */
final class Salts {

    private final SaltedIds.Hasher hasher = new SaltedIds.Hasher();
    private final long secret;
    private final long own;
    private long draws;

    Salts(long secret) {
        this.secret = secret;
        this.own = hasher.of(secret, Bytes32.ZERO);
    }

    long own() {
        return own;
    }

    /** The name under which peers announce an item to us. */
    long ours(Bytes32 itemId) {
        return hasher.of(own, itemId);
    }

    long theirs(long salt, Bytes32 itemId) {
        return hasher.of(salt, itemId);
    }

    /** The same for a peer throughout a period, so that to link again is no new draw. */
    long lot(NodeId peer, long period) {
        return hasher.of(secret + period, peer.key());
    }

    /** From 0 to {@code bound} - 1. */
    int draw(int bound) {
        draws++;
        return Math.floorMod(hasher.of(secret + draws, Bytes32.ZERO), bound);
    }
}
