package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToIntFunction;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.SaltedIds;

/** Sends announcements, many to a frame. A link is reliable, so a peer is told of an item once. */
final class Announcements {

    /** The first announcement after a pause goes out at once; those that follow it are collected for so long. */
    private static final long BATCH_MILLIS = 20;

    private static final int MAX_WAITING = 4 * GossipFrameCodec.MAX_IDS;

    private final Salts salts;
    private final ByteBudget budget;
    private final Agenda.Alarm batchOver;
    private final List<PeerState> waiting = new ArrayList<>();
    private long nextMillis = Long.MIN_VALUE;
    private int shed;

    /** @param budget of all links */
    Announcements(Agenda agenda, Salts salts, ByteBudget budget) {
        this.salts = salts;
        this.budget = budget;
        this.batchOver = agenda.alarm(this::flush);
    }

    /** With the next {@link #flush}. */
    void add(PeerState peer, TrackedItem item) {
        if (peer.toAnnounce.size() >= MAX_WAITING) {
            shed++;
        } else if (peer.needs(item)) {
            if (peer.toAnnounce.isEmpty()) {
                waiting.add(peer);
            }
            peer.toAnnounce.add(item);
        }
    }

    void flush(long now, Effects<GossipEffect> out) {
        if (waiting.isEmpty()) {
            return;
        }
        if (now < nextMillis) {
            batchOver.setBy(nextMillis);
            return;
        }
        nextMillis = now + BATCH_MILLIS;
        for (PeerState peer : waiting) {
            tell(peer, peer.toAnnounce, now, out);
            peer.toAnnounce.clear();
        }
        waiting.clear();
    }

    /** At once, of those that the peer needs. One that has not said HELLO yet will catch up. */
    void tell(PeerState peer, List<TrackedItem> items, long now, Effects<GossipEffect> out) {
        tell(peer, items, item -> item.isOld() ? item.ageMinutes(now) : 0, now, out);
    }

    /** As {@link #tell}, with the age of each. */
    void catchUp(PeerState peer, List<TrackedItem> items, long now, Effects<GossipEffect> out) {
        tell(peer, items, item -> item.ageMinutes(now), now, out);
    }

    private void tell(
            PeerState peer,
            List<TrackedItem> items,
            ToIntFunction<TrackedItem> age,
            long now,
            Effects<GossipEffect> out) {
        if (!peer.linked || peer.salt.isEmpty()) {
            return;
        }
        List<Long> ids = new ArrayList<>();
        List<Integer> ages = new ArrayList<>();
        for (TrackedItem item : items) {
            if (peer.needs(item)) {
                long theirs = salts.theirs(peer.salt.getAsLong(), item.id);
                item.knownBy.set(peer.slot);
                peer.announced.add(theirs, item.salted, now);
                ids.add(theirs);
                ages.add(age.applyAsInt(item));
            }
        }
        for (int from = 0; from < ids.size(); from += GossipFrameCodec.MAX_IDS) {
            int to = Math.min(ids.size(), from + GossipFrameCodec.MAX_IDS);
            if (Collections.max(ages.subList(from, to)) > 0) {
                out.add(new GossipEffect.Send(peer.id, new GossipFrame.Ages(ages.subList(from, to))));
            }
            send(peer, ids.subList(from, to), now, out);
        }
    }

    /** @param ids as many as a frame holds, at most */
    void send(PeerState peer, List<Long> ids, long now, Effects<GossipEffect> out) {
        peer.budget.spend((long) ids.size() * SaltedIds.BYTES, now);
        budget.spend((long) ids.size() * SaltedIds.BYTES, now);
        out.add(new GossipEffect.Send(peer.id, new GossipFrame.Announce(ids)));
    }

    /** How many found no room since the last call. */
    int takeShed() {
        int count = shed;
        shed = 0;
        return count;
    }
}
