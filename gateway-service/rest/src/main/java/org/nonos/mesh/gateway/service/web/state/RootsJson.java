package org.nonos.mesh.gateway.service.web.state;

import java.util.List;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.PeerRoot;
import org.nonos.mesh.local.state.RootsView;

/** What this node's state comes to, and which peers agree. */
public record RootsJson(
        String root,
        String runningRoot,
        String manifestsRoot,
        String receiptsRoot,
        int running,
        int manifests,
        int receipts,
        long cycle,
        String anchor,
        List<PeerRootJson> peers) {

    /** As the state layer tells of it. */
    public static RootsJson of(RootsView roots) {
        return new RootsJson(
                Params.hex(roots.getRoot()),
                Params.hex(roots.getRunningRoot()),
                Params.hex(roots.getManifestsRoot()),
                Params.hex(roots.getReceiptsRoot()),
                roots.getRunning(),
                roots.getManifests(),
                roots.getReceipts(),
                roots.getCycle(),
                Params.hex(roots.getAnchor()),
                roots.getPeersList().stream().map(PeerRootJson::of).toList());
    }

    /** What a peer's state came to when it was last heard. */
    public record PeerRootJson(String onionAddress, String root, boolean agrees, long heardAtMillis) {
        static PeerRootJson of(PeerRoot peer) {
            return new PeerRootJson(
                    Params.onion(peer.getNodeId()),
                    Params.hex(peer.getRoot()),
                    peer.getAgrees(),
                    peer.getHeardAtMillis());
        }
    }
}
