package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;

/** The linked peers, their slots, and which of them are neighbours. */
final class Peers {

    /** Up to so many links, every one is told of every item at once. */
    static final int FEW_LINKS = 8;

    private final GossipLimits limits;
    private final Map<NodeId, PeerState> byId = new LinkedHashMap<>();
    private final BitSet slots = new BitSet();
    private final List<PeerState> neighbours = new ArrayList<>();
    private boolean neighboursStale;
    private long changes;

    Peers(GossipLimits limits) {
        this.limits = limits;
    }

    /** Empty when there is no room for another. */
    Optional<PeerState> add(NodeId id, long rttMillis, boolean member) {
        if (byId.size() >= limits.peers()) {
            return Optional.empty();
        }
        PeerState peer = new PeerState(id, slots.nextClearBit(0), rttMillis, member, limits);
        slots.set(peer.slot);
        byId.put(id, peer);
        changes++;
        neighboursStale = true;
        return Optional.of(peer);
    }

    Optional<PeerState> remove(NodeId id) {
        PeerState peer = byId.remove(id);
        if (peer == null) {
            return Optional.empty();
        }
        peer.linked = false;
        slots.clear(peer.slot);
        changes++;
        neighboursStale = true;
        return Optional.of(peer);
    }

    Optional<PeerState> find(NodeId id) {
        return Optional.ofNullable(byId.get(id));
    }

    Collection<PeerState> all() {
        return byId.values();
    }

    int count() {
        return byId.size();
    }

    boolean areFew() {
        return byId.size() <= FEW_LINKS;
    }

    /** How often a link has come or gone. */
    long changes() {
        return changes;
    }

    /** Whether the peer hears of items without waiting for a round: one of us keeps the other eager, or it depends on us. */
    boolean isNeighbour(PeerState peer) {
        return areFew() || !peer.chokesUs || !peer.chokedByUs || peer.dependence > 0;
    }

    /** To be called when something has changed that {@link #isNeighbour} reads. */
    void neighboursChanged() {
        neighboursStale = true;
    }

    List<PeerState> neighbours() {
        if (neighboursStale) {
            neighboursStale = false;
            neighbours.clear();
            for (PeerState peer : all()) {
                if (isNeighbour(peer)) {
                    neighbours.add(peer);
                }
            }
        }
        return neighbours;
    }
}
