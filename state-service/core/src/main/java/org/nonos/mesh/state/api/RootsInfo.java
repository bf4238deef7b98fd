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

    /** Explains to the operator why a peer's root is not this node's, or returns an empty text if the roots are equal. */
    public String differenceFrom(PeerRoots peer) {
        RootsFrame theirs = peer.roots();
        if (theirs.root().equals(roots.root())) {
            return "";
        }
        if (theirs.sharesWith(roots)) {
            return "Both nodes have the same manifests and receipts, and need not run the same capsules.";
        }
        if (peer.agrees()) {
            return "The peer agreed when it last reported, and this node has changed since.";
        }
        String cycle = Math.abs(theirs.cycle() - roots.cycle()) > 1
                ? " Its report is from another proof cycle, so that report is old, one of the clocks is wrong, or the two nodes differ in mesh.cycle-seconds."
                : "";
        String trees = theirs.manifests().equals(roots.manifests())
                ? "receipts"
                : theirs.receipts().equals(roots.receipts()) ? "manifests" : "manifests and receipts";
        return "The peer has other " + trees + "." + cycle;
    }
}
