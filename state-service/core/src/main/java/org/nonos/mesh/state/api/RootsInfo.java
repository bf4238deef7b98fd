package org.nonos.mesh.state.api;

import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.message.RootsFrame;

/**
 * The three trees and the anchor.
 *
 * @param anchorCycle the last closed cycle, whose anchor it is
 */
public record RootsInfo(
        RootsFrame roots,
        int running,
        int manifests,
        int receipts,
        long anchorCycle,
        Bytes32 anchor,
        List<PeerRoots> peers) {

    public RootsInfo {
        peers = List.copyOf(peers);
    }

    /** What a linked peer last told of its state. */
    public record PeerRoots(NodeId peer, RootsFrame roots, boolean agrees, long heardAtMillis) {}
}
