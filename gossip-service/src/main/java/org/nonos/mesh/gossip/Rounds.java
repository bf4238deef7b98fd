package org.nonos.mesh.gossip;

import java.util.Collection;
import java.util.List;
import org.nonos.mesh.protocol.core.Effects;

/**
 * What a node with many links announces later and together. A <em>round</em> tells every link of all that it has not heard
 * of from us; a <em>collection</em> tells the neighbours of what is not urgent. Both come soon while items are rare, and at a
 * fixed pace while they are many; without items there are none.
 */
final class Rounds {

    static final long ROUND_MILLIS = 240_000;
    static final long COLLECTION_MILLIS = 60_000;

    /** By then the pushes of an urgent item are over. */
    static final int SETTLE_MILLIS = 5_000;

    private static final int ROUND_BURST = 8;
    private static final int COLLECTION_BURST = 16;
    private static final long LEAST_COLLECTION_MILLIS = 500;
    private static final long COLLECTION_MILLIS_PER_LINK = 4_000;

    private final GossipLimits limits;
    private final Peers peers;
    private final RecentItems recent;
    private final Announcements announcements;
    private final Salts salts;
    private final Agenda.Alarm round;
    private final Agenda.Alarm collection;

    /** Until when the rounds and collections so far have used up their pace. */
    private long roundsSpentMillis = Long.MIN_VALUE / 2;

    private long collectionsSpentMillis = Long.MIN_VALUE / 2;
    private long roundSequence;
    private long collectionSequence;
    private int jitterMillis;
    private int untoldItems;
    private long untoldBytes;

    Rounds(
            GossipLimits limits,
            Agenda agenda,
            Peers peers,
            RecentItems recent,
            Announcements announcements,
            Salts salts) {
        this.limits = limits;
        this.peers = peers;
        this.recent = recent;
        this.announcements = announcements;
        this.salts = salts;
        this.jitterMillis = salts.draw(SETTLE_MILLIS);
        this.round = agenda.alarm(this::round);
        this.collection = agenda.alarm(this::collection);
    }

    /** An accepted item of which not all links were told. */
    void add(TrackedItem item, long now, Effects<GossipEffect> out) {
        untoldItems++;
        untoldBytes += item.bytes();
        if (2 * untoldItems >= limits.keptPerLane() || 2 * untoldBytes >= limits.recentBytesPerLane()) {
            // Later, the first of them might not be at hand any more.
            round(now, out);
            return;
        }
        // Longer than the pace, so that rounds for what is not urgent leave some for what is.
        round.setBy(now + Math.min(2 * ROUND_MILLIS, limits.recentMillis() / 2));
        if (item.isUrgent()) {
            // Of two linked nodes, the one that is first spares the other its frame.
            long allowed = roundsSpentMillis - (ROUND_BURST - 1) * ROUND_MILLIS;
            round.setBy(Math.max(now + SETTLE_MILLIS, allowed) + jitterMillis);
        } else if (!collection.isSet()) {
            long allowed = collectionsSpentMillis - (COLLECTION_BURST - 1) * collectionMillis();
            collection.setBy(Math.clamp(allowed, now + LEAST_COLLECTION_MILLIS, now + collectionMillis()));
        }
    }

    private void round(long now, Effects<GossipEffect> out) {
        round.cancel();
        collection.cancel();
        tell(peers.all(), roundSequence, now, out);
        roundSequence = recent.sequence();
        collectionSequence = roundSequence;
        untoldItems = 0;
        untoldBytes = 0;
        jitterMillis = salts.draw(SETTLE_MILLIS);
        roundsSpentMillis = spend(roundsSpentMillis, ROUND_MILLIS, ROUND_BURST, now);
    }

    private void collection(long now, Effects<GossipEffect> out) {
        tell(peers.neighbours(), collectionSequence, now, out);
        collectionSequence = recent.sequence();
        collectionsSpentMillis = spend(collectionsSpentMillis, collectionMillis(), COLLECTION_BURST, now);
    }

    private void tell(Collection<PeerState> whom, long after, long now, Effects<GossipEffect> out) {
        List<TrackedItem> items = recent.since(after, limits.keptPerLane());
        for (PeerState peer : whom) {
            announcements.tell(peer, items, now, out);
        }
    }

    private long collectionMillis() {
        return Math.clamp(
                COLLECTION_MILLIS_PER_LINK * (peers.count() - Peers.FEW_LINKS),
                LEAST_COLLECTION_MILLIS,
                COLLECTION_MILLIS);
    }

    private static long spend(long spentMillis, long paceMillis, int burst, long now) {
        return Math.clamp(spentMillis + paceMillis, now + paceMillis, now + burst * paceMillis);
    }
}
