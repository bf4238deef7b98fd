package org.nonos.mesh.state.fetch;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.message.SwarmOffer;
import org.nonos.mesh.state.swarm.PeerOffers;

/**
 * Exchanges offers between one fetch and the node's linked peers. A reader neither sends nor uses them: a peer could send an offer
 * to one node alone, and would then know whose leg arrives.
 */
final class LinkedMembers {

    private static final long REFRESH_MILLIS = 200;

    /** Content takes longer to reach the edge of a larger crowd, so each linked member adds to a fetch's patience. */
    private static final long PATIENCE_PER_MEMBER_MILLIS = 500;

    private static final long MAX_PATIENCE_MILLIS = 6_000;

    /** A busy holder admits this many members, so a crowd of this size needs no further patience. */
    private static final int SMALL_CROWD = 8;

    private final Bytes32 capsuleId;
    private final SwarmMembership membership;
    private final Referrals referrals;
    private final Transfer.Parts parts;
    private long refreshAtMillis = Long.MIN_VALUE;
    private long announceAtMillis = Long.MIN_VALUE;
    private int members;

    LinkedMembers(Bytes32 capsuleId, SwarmMembership membership, Referrals referrals, Transfer.Parts parts) {
        this.capsuleId = capsuleId;
        this.membership = membership;
        this.referrals = referrals;
        this.parts = parts;
    }

    /** Turns the peers' offers into referrals, and returns whether there are any. */
    boolean refresh() {
        List<SwarmOffer> offers = membership.isSharing()
                ? parts.swarms().peerOffers().shuffled(capsuleId).stream()
                        .filter(offer -> !parts.ranking().isDistrustedPeer(offer.member()))
                        .toList()
                : List.of();
        referrals.takeFromLinks(parts.self(), offers);
        members = offers.size();
        return members > 0;
    }

    /** Keeps the referrals fresh, and sends this node's offer to all peers when that is due. */
    void maintain(long nowMillis, Effects<StateEffect> out) {
        if (nowMillis >= refreshAtMillis) {
            refreshAtMillis = nowMillis + REFRESH_MILLIS;
            refresh();
        }
        if (nowMillis >= announceAtMillis) {
            byte[] offer = membership.encodedOffer();
            if (offer.length > 0) {
                announceAtMillis = nowMillis + PeerOffers.REPEAT_MILLIS;
                out.add(new StateEffect.SendFrame(Optional.empty(), PeerOffers.MESSAGE, offer));
            }
        }
    }

    /** Returns how much longer than in a small crowd the fetch waits before it turns to a busy holder again. */
    long patienceMillis() {
        return Math.clamp((members - SMALL_CROWD) * PATIENCE_PER_MEMBER_MILLIS, 0, MAX_PATIENCE_MILLIS);
    }
}
