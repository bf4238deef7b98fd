package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** An item whose bytes we hold, from its first arrival until it leaves the recent window. */
final class TrackedItem {

    /** Where it is on its way. */
    enum Phase {
        /** Waits: for the delay of its source's tier, or for that source's tokens. */
        HELD,
        /** In the queue for a verifier. */
        QUEUED,
        VERIFYING,
        /** Left the table without a verdict that lasts. */
        DROPPED,
        /** Found good; waits for its origin's tokens. */
        WAITING,
        ACCEPTED
    }

    /** Bringers that are remembered, to be blamed together. */
    private static final int MAX_BRINGERS = 4;

    private static final int MAX_PUBLISHERS = 16;

    final GossipItem item;
    final Bytes32 id;
    final long salted;
    final long heardMillis;

    /** Who brought it first; null when this node published it. */
    final @Nullable PeerState source;

    /** Slots of peers that have the item as far as we know, or were told of it. */
    final BitSet knownBy = new BitSet();

    final List<PeerState> bringers = new ArrayList<>(1);
    final List<Ask<Decoded<Bytes32>>> publishers = new ArrayList<>(0);
    Phase phase = Phase.HELD;

    /** The peers that it is for. */
    Predicate<NodeId> audience = _ -> true;

    /** What its verification is expected to cost; 0 for what costs next to nothing. */
    final int costUnits;

    /** On whose word it is verified; told when it is queued. */
    SourceClass standing = SourceClass.STRANGER;

    /** For how long it had been in the mesh when it was announced to us. */
    int earlierMinutes;

    /** Whether it is an attached proof that waits among the {@link SlowProofs}. */
    boolean slowProof;

    /** Whether this node has published it together with a proof, whose batch it joins. */
    boolean withProof;

    /** Whether a peer has brought it in the fast lane. */
    boolean fast;

    long releaseMillis;
    long acceptedMillis;

    /** Its number among the accepted items. */
    long sequence;

    TrackedItem(GossipItem item, Bytes32 id, long salted, long heardMillis, int costUnits, @Nullable PeerState source) {
        this.item = item;
        this.costUnits = costUnits;
        this.id = id;
        this.salted = salted;
        this.heardMillis = heardMillis;
        this.source = source;
        if (source != null) {
            bringers.add(source);
            knownBy.set(source.slot);
        }
    }

    /** Once it is accepted. */
    int ageMinutes(long nowMillis) {
        return Math.clamp(earlierMinutes + (nowMillis - acceptedMillis) / 60_000, 0, GossipFrame.Ages.MOST_MINUTES);
    }

    /** It came by catching up, here or at a node before. Only an announcement can tell its age. */
    boolean isOld() {
        return earlierMinutes > 0;
    }

    int lane() {
        return slowProof ? item.lane() : bestLane(item);
    }

    /** Returns the item's lane unless it is a slow proof. */
    static int bestLane(GossipItem item) {
        return item.kind() == GossipKind.ATTACHED_PROOF ? GossipKind.RECEIPT.lane() : item.lane();
    }

    boolean isAttachedProof() {
        return item.kind() == GossipKind.ATTACHED_PROOF;
    }

    boolean awaitsVerification() {
        return phase == Phase.HELD || phase == Phase.QUEUED;
    }

    boolean isUrgent() {
        return item.kind().spreading() == GossipKind.Spreading.URGENT;
    }

    int bytes() {
        return item.encodedBytes();
    }

    void broughtBy(PeerState peer) {
        if (bringers.size() < MAX_BRINGERS && !bringers.contains(peer)) {
            bringers.add(peer);
        }
    }

    /** False when too many callers wait for this item already. */
    boolean addPublisher(Ask<Decoded<Bytes32>> ask) {
        return publishers.size() < MAX_PUBLISHERS && publishers.add(ask);
    }
}
