package org.nonos.mesh.state.api;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * A capsule as this node knows it.
 *
 * @param held all chunks are here
 * @param readableBytes content that is here from the beginning without a gap
 * @param holders who offers it now, this node included when it does
 * @param pinned whether the operator has pinned it
 * @param owners are named as in {@link Owners}
 * @param offered whether this node uploads it now
 * @param proof what its publisher has attached, once that is here
 * @param withdrawn whether its publisher has withdrawn it
 */
public record CapsuleInfo(
        Manifest manifest,
        boolean held,
        long readableBytes,
        List<NodeId> holders,
        long storedAtMillis,
        boolean pinned,
        List<String> owners,
        boolean offered,
        Optional<KnownProof> proof,
        boolean withdrawn) {

    public CapsuleInfo {
        holders = List.copyOf(holders);
        owners = List.copyOf(owners);
    }
}
