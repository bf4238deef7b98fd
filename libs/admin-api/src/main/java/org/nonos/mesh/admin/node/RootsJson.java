package org.nonos.mesh.admin.node;

import java.util.List;

/**
 * The Merkle roots of this node's state, and which peers agree.
 *
 * @param receipts how many
 */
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
        List<PeerRootJson> peers) {}
