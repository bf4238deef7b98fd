package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Decides who gets an accepted item how: pushed, announced at once, or left to {@link Rounds}. Own items go as others do. */
final class Spread {

    private static final int MAX_DEPENDENCE = 32;

    /** A peer stays dependent while it pulls one in so many of the urgent items that it is told of. */
    private static final int DEPENDENCE_PER_PULL = 3;

    private final GossipLimits limits;
    private final Peers peers;
    private final MeshView view;
    private final Outboxes outboxes;
    private final Announcements announcements;
    private final Rounds rounds;
    private int nextPlace;
    private Storers storers = Storers.NONE;

    Spread(
            GossipLimits limits,
            Peers peers,
            MeshView view,
            Outboxes outboxes,
            Announcements announcements,
            Rounds rounds) {
        this.limits = limits;
        this.peers = peers;
        this.view = view;
        this.outboxes = outboxes;
        this.announcements = announcements;
        this.rounds = rounds;
    }

    void storers(Storers now) {
        storers = now;
    }

    void accepted(TrackedItem item, long now, Effects<GossipEffect> out) {
        Optional<Bytes32> key = storers.radius() == 0
                ? Optional.empty()
                : ItemRules.of(item.item.kind()).key().apply(item.item.payload());
        if (key.isPresent()) {
            // Eager links span the whole mesh, and need not join the storers of one key.
            item.audience = peer -> storers.keeps(peer, key.get());
            peers.all().forEach(peer -> announcements.add(peer, item));
            return;
        }
        if (peers.areFew()) {
            toNeighbours(item, now);
            return;
        }
        if (item.isUrgent()) {
            toNeighbours(item, now);
            toView(item, now);
        }
        rounds.add(item, now, out);
    }

    /** A peer that still lacks an urgent item when its pushes are over has no quicker way to it: the link is a bridge. */
    void pulled(PeerState peer, TrackedItem item, long now) {
        if (!item.isUrgent()) {
            return;
        }
        if (now - item.acceptedMillis >= Rounds.SETTLE_MILLIS) {
            peer.dependence = MAX_DEPENDENCE;
            peers.neighboursChanged();
        } else if (peer.dependence > 0) {
            peer.dependence = Math.min(MAX_DEPENDENCE, peer.dependence + DEPENDENCE_PER_PULL);
        }
    }

    private void toNeighbours(TrackedItem item, long now) {
        int pushes = maxPushes(item);
        for (PeerState peer : viewFirst(peers.neighbours(), pushes, now)) {
            if (!peer.needs(item)) {
                continue;
            }
            if (pushes > 0 && !peer.chokesUs && outboxes.queue(peer, item, false)) {
                pushes--;
            } else {
                announcements.add(peer, item);
            }
            if (peer.dependence > 0 && --peer.dependence == 0) {
                peers.neighboursChanged();
            }
        }
    }

    /** The order matters only where more peers want a push than get one. */
    private List<PeerState> viewFirst(List<PeerState> neighbours, int pushes, long now) {
        int eager = 0;
        for (PeerState peer : neighbours) {
            eager += peer.chokesUs ? 0 : 1;
        }
        if (eager <= pushes) {
            return neighbours;
        }
        List<PeerState> ordered = new ArrayList<>(view.members(now));
        ordered.removeIf(peer -> !peers.isNeighbour(peer));
        List<PeerState> others = new ArrayList<>(neighbours);
        others.removeAll(ordered);
        ordered.addAll(others);
        return ordered;
    }

    /** Members of the view take turns, so that items also travel off the eager links, and better ones can show. A small
     * item is pushed though the member chokes us: announcement, pull and round trip would cost more. */
    private void toView(TrackedItem item, long now) {
        List<PeerState> members = view.members(now);
        int left = isSmall(item) ? 1 : limits.eagerLinks();
        for (int tried = 0; tried < members.size() && left > 0; tried++) {
            nextPlace = (nextPlace + 1) % members.size();
            PeerState peer = members.get(nextPlace);
            if (!peers.isNeighbour(peer) && peer.needs(item)) {
                if (!isSmall(item) || item.isOld() || !outboxes.queue(peer, item, false)) {
                    announcements.add(peer, item);
                }
                left--;
            }
        }
    }

    private int maxPushes(TrackedItem item) {
        if (item.item.kind().spreading() == GossipKind.Spreading.ANNOUNCED || item.isOld()) {
            return 0;
        }
        return isSmall(item) ? limits.smallPushPeers() : limits.meshPeers();
    }

    private boolean isSmall(TrackedItem item) {
        return item.item.payload().length <= limits.smallItemBytes();
    }
}
