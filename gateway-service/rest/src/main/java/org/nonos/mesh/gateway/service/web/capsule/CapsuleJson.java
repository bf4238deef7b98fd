package org.nonos.mesh.gateway.service.web.capsule;

import java.util.List;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.CapsuleView;

/** A capsule, as far as this node knows it. */
record CapsuleJson(
        String capsuleId,
        String name,
        String version,
        String publisher,
        long length,
        int chunks,
        int chunkBytes,
        int dataShards,
        int parityShards,
        String shardRoot,
        boolean held,
        long readableBytes,
        long publishedCycle,
        List<String> holders,
        long storedAtMillis,
        boolean pinned) {

    static CapsuleJson of(CapsuleView capsule) {
        return new CapsuleJson(
                Params.hex(capsule.getCapsuleId()),
                capsule.getName(),
                capsule.getVersion(),
                Params.onion(capsule.getPublisher()),
                capsule.getLength(),
                capsule.getChunks(),
                capsule.getChunkBytes(),
                capsule.getDataShards(),
                capsule.getParityShards(),
                Params.hex(capsule.getShardRoot()),
                capsule.getHeld(),
                capsule.getReadableBytes(),
                capsule.getPublishedCycle(),
                capsule.getHoldersList().stream().map(Params::onion).toList(),
                capsule.getStoredAtMillis(),
                capsule.getPinned());
    }
}
