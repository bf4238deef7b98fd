package org.nonos.mesh.gateway.service.web.capsule;

import java.util.List;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.CapsuleJsonBuilder;
import org.nonos.mesh.admin.capsule.Visibility;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.local.state.CapsuleView;

/** Builds {@link CapsuleJson}. */
public final class CapsuleMapper {

    private CapsuleMapper() {}

    public static CapsuleJson of(CapsuleView capsule, ProofPolicy proofs) {
        return new CapsuleJsonBuilder()
                .capsuleId(Params.hex(capsule.getCapsuleId()))
                .name(capsule.getName())
                .version(capsule.getVersion())
                .publisher(Params.onion(capsule.getPublisher()))
                .length(capsule.getLength())
                .chunks(capsule.getChunks())
                .chunkBytes(capsule.getChunkBytes())
                .dataShards(capsule.getDataShards())
                .parityShards(capsule.getParityShards())
                .shardRoot(Params.hex(capsule.getShardRoot()))
                .held(capsule.getHeld())
                .readableBytes(capsule.getReadableBytes())
                .publishedCycle(capsule.getPublishedCycle())
                .holders(capsule.getHoldersList().stream().map(Params::onion).toList())
                .storedAtMillis(capsule.getStoredAtMillis())
                .pinned(capsule.getPinned())
                .proof(proofs.describe(capsule))
                .owners(List.copyOf(capsule.getOwnersList()))
                .offered(capsule.getOffered())
                .visibility(Visibility.of(capsule.getIsPrivate()))
                .withdrawn(capsule.getWithdrawn())
                .pinnedByOperator(capsule.getPinnedByOperator())
                .build();
    }
}
