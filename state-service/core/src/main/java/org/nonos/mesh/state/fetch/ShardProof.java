package org.nonos.mesh.state.fetch;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.ShardProofs;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.fetch.GenerationWindow.Place;
import org.nonos.mesh.state.message.StreamMessage.Shard;

/** Checks that a shard is the one that the manifest's root commits to at a place. */
final class ShardProof {

    private ShardProof() {}

    /** The hashes of the generation's shards when the proof holds; empty when it does not. */
    static Optional<List<Bytes32>> check(CapsuleDescription capsule, Place place, Shard shard) {
        return shard.messageBytes() == TransferShape.ANSWER_BYTES
                ? ShardProofs.check(
                        capsule, place.generation(), place.shard(), shard.content(), shard.neighbours(), shard.path())
                : Optional.empty();
    }
}
