package org.nonos.mesh.gateway.service.web.state;

import org.nonos.mesh.admin.node.PeerRootJson;
import org.nonos.mesh.admin.node.RootsJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.PeerRoot;
import org.nonos.mesh.local.state.RootsView;

/** Builds {@link RootsJson}. */
public final class RootsMapper {

    private RootsMapper() {}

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
                roots.getPeersList().stream().map(RootsMapper::toPeerRoot).toList());
    }

    static PeerRootJson toPeerRoot(PeerRoot peer) {
        return new PeerRootJson(
                Params.onion(peer.getNodeId()),
                Params.hex(peer.getRoot()),
                peer.getAgrees(),
                peer.getHeardAtMillis(),
                peer.getDifference());
    }
}
