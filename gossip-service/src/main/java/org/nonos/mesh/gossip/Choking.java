package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.gossip.GossipFrame;

/**
 * Keeps the in-links eager that bring most items first, and asks the others to announce. While more than one pull in twenty
 * stays unanswered, twice as many stay eager.
 */
final class Choking {

    private static final int REVIEW_ITEMS = 32;
    private static final long LEAST_REVIEW_MILLIS = 5_000;

    /** By so many items a link must be ahead of an eager one, so that equals do not swap all the time. */
    private static final int INCUMBENT_LEAD = 3;

    private final GossipLimits limits;
    private final Peers peers;
    private boolean distressed;
    private int eager;
    private int items;
    private long nextReviewMillis = Long.MIN_VALUE;

    Choking(GossipLimits limits, Peers peers) {
        this.limits = limits;
        this.peers = peers;
    }

    /** A new link is eager until there are enough of them. The peer is told after its HELLO. */
    void linkUp(PeerState peer) {
        peer.chokedByUs = eager >= target();
        eager += peer.chokedByUs ? 0 : 1;
    }

    void linkDown(PeerState peer, Effects<GossipEffect> out) {
        if (!peer.chokedByUs) {
            choose(out);
        }
    }

    void told(PeerState peer, boolean chokesUs) {
        peer.chokesUs = chokesUs;
        peers.neighboursChanged();
    }

    void broughtFirst(PeerState peer, long now, Effects<GossipEffect> out) {
        peer.lead++;
        items++;
        if (items >= REVIEW_ITEMS && now >= nextReviewMillis) {
            items = 0;
            nextReviewMillis = now + LEAST_REVIEW_MILLIS;
            choose(out);
            peers.all().forEach(each -> each.lead /= 2);
        }
    }

    /** How recent pulls went, over all links. */
    void pulls(int answered, int withheld, Effects<GossipEffect> out) {
        boolean was = distressed;
        distressed = withheld * 20 > answered + withheld;
        if (distressed != was) {
            choose(out);
        }
    }

    int eagerCount() {
        return eager;
    }

    /** Among equals the older link wins: it is the likelier to stay. */
    private void choose(Effects<GossipEffect> out) {
        List<PeerState> ranked = new ArrayList<>(peers.all());
        ranked.sort((a, b) -> Integer.compare(rank(b), rank(a)));
        eager = Math.min(target(), ranked.size());
        for (int place = 0; place < ranked.size(); place++) {
            PeerState peer = ranked.get(place);
            boolean choke = place >= eager;
            if (peer.chokedByUs != choke) {
                peer.chokedByUs = choke;
                peers.neighboursChanged();
                out.add(new GossipEffect.Send(peer.id, choke ? new GossipFrame.Choke() : new GossipFrame.Unchoke()));
            }
        }
    }

    private static int rank(PeerState peer) {
        return peer.chokedByUs ? peer.lead : peer.lead + INCUMBENT_LEAD;
    }

    private int target() {
        return distressed ? 2 * limits.eagerLinks() : limits.eagerLinks();
    }
}
