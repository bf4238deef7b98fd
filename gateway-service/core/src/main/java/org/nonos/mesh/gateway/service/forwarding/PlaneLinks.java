package org.nonos.mesh.gateway.service.forwarding;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.gateway.forwarding.CellOutlet;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.protocol.identity.NodeId;

/** The links that stand, as the forwarding plane knows them. On the loop's thread only. */
final class PlaneLinks implements CellOutlet {

    private final Map<NodeId, Link> byPeer = new HashMap<>();

    void add(Link link) {
        byPeer.put(link.peer(), link);
    }

    /** False when another link to the peer has taken its place. */
    boolean remove(Link link) {
        return byPeer.remove(link.peer(), link);
    }

    boolean stands(Link link) {
        return link.equals(byPeer.get(link.peer()));
    }

    Optional<Link> to(NodeId peer) {
        return Optional.ofNullable(byPeer.get(peer));
    }

    Iterable<NodeId> peers() {
        return byPeer.keySet();
    }

    // Each cell that goes out comes by here, so nothing is allocated.

    @Override
    public boolean wantsCells(NodeId peer) {
        Link link = byPeer.get(peer);
        return link != null && link.wantsCells();
    }

    @Override
    public int maxCells(NodeId peer) {
        Link link = byPeer.get(peer);
        return link == null ? 0 : link.maxCells();
    }

    @Override
    public void send(NodeId peer, byte[][] cells, int count) {
        Link link = byPeer.get(peer);
        if (link != null) {
            link.sendCells(cells, count);
        }
    }
}
