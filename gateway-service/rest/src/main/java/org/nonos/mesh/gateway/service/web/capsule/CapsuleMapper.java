package org.nonos.mesh.gateway.service.web.capsule;

import java.util.List;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.local.state.CapsuleView;

/** Builds {@link CapsuleJson}. */
public final class CapsuleMapper {

    private CapsuleMapper() {}

    public static CapsuleJson of(CapsuleView capsule, ProofPolicy proofs) {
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
                capsule.getPinned(),
                proofs.describe(capsule),
                List.copyOf(capsule.getOwnersList()),
                capsule.getOffered(),
                capsule.getPinnedByOperator());
    }
}
