package org.nonos.mesh.gateway.forwarding;

import org.nonos.mesh.protocol.identity.NodeId;

/** The links, as the plane sees them when it hands out cells. */
public interface CellOutlet {

    /** False while the link to the peer is full; {@link ForwardingInput.LinkWritable} says when that is over. */
    boolean wantsCells(NodeId peer);

    /** Returns how many cells a link that wants cells takes at once. */
    default int maxCells(NodeId peer) {
        return Integer.MAX_VALUE;
    }

    /** Sends the first {@code count} cells, in order. Afterwards the plane reuses the buffers in the array, so an outlet that keeps one must replace it. */
    void send(NodeId peer, byte[][] cells, int count);
}
