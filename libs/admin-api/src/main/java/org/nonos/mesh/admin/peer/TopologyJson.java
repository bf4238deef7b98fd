package org.nonos.mesh.admin.peer;

import java.util.List;
import org.nonos.mesh.admin.capsule.TransferJson;

/** The mesh as this node sees it. */
public record TopologyJson(
        String self,
        List<NodeJson> nodes,
        List<EdgeJson> edges,
        List<PathJson> circuits,
        List<TransferJson> transfers) {}
