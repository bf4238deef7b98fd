package org.nonos.mesh.protocol.capsule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.protocol.wire.SharedValues;

/** Checks that a shard is the one that a capsule's root commits to. */
public final class ShardProofs {
    private ShardProofs() {}

    /**
     * Returns the hashes of the generation's shards if the proof holds. The generation and the shard must exist.
     *
     * @param neighbours the hashes of the generation's other shards
     */
    public static Optional<List<Bytes32>> check(
            CapsuleDescription capsule,
            int generation,
            int shard,
            byte[] content,
            List<Bytes32> neighbours,
            List<Bytes32> path) {
        ShardLayout layout = capsule.layout();
        if (content.length != layout.shardLength(generation, shard)
                || neighbours.size() != layout.shardsOf(generation) - 1) {
            return Optional.empty();
        }
        List<Bytes32> hashes = new ArrayList<>(neighbours);
        hashes.add(shard, SharedValues.of(content, Hashes::sha256));
        return ShardTree.rootFrom(generation, layout.generations(), ShardTree.leaf(hashes), path)
                .filter(capsule.shardRoot()::equals)
                .map(_ -> List.copyOf(hashes));
    }
}
