package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The peers that are served first. A quarter of the places are drawn among all links, so that a newcomer has its chance; the
 * rest go to well trusted peers first. All are drawn anew every ten minutes.
 */
final class MeshView {

    static final long PERIOD_MILLIS = 600_000;

    private final GossipLimits limits;
    private final Peers peers;
    private final TrustView trust;
    private final Salts salts;
    private final List<PeerState> members = new ArrayList<>();
    private long period = Long.MIN_VALUE;
    private long seenChanges;

    MeshView(GossipLimits limits, Peers peers, TrustView trust, Salts salts) {
        this.limits = limits;
        this.peers = peers;
        this.trust = trust;
        this.salts = salts;
    }

    /** Within a period it changes only to fill a place, so links that come and go beside it cost no draw. */
    List<PeerState> members(long now) {
        if (seenChanges != peers.changes()) {
            seenChanges = peers.changes();
            members.removeIf(peer -> !peer.linked);
        }
        if (period != now / PERIOD_MILLIS || members.size() < size()) {
            period = now / PERIOD_MILLIS;
            draw();
        }
        return members;
    }

    int size() {
        return Math.min(peers.count(), limits.meshPeers());
    }

    private void draw() {
        List<PeerState> drawn = new ArrayList<>(peers.all());
        drawn.forEach(peer -> peer.lot = salts.lot(peer.id, period));
        drawn.sort((a, b) -> Long.compare(a.lot, b.lot));
        int randomPlaces = Math.ceilDiv(size(), 4);
        // The sort is stable, so the lot still decides among equals.
        drawn.subList(randomPlaces, drawn.size()).sort(Comparator.comparing(peer -> !trust.isWellTrusted(peer.id)));
        members.clear();
        members.addAll(drawn.subList(0, size()));
    }
}
