package org.nonos.mesh.state.swarm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Holds what a running public fetch can already serve: the generations that are on the disk, and their Merkle paths.
 * Each path arrived with a verified shard, so serving needs no index. Paths share their hashes, which leaves about
 * 64 bytes in memory for each generation.
 */
public final class PartialCopy {

    /** Neighbouring hashes of a level share an array, which is made when the first of them arrives. */
    private static final int BLOCK_HASHES = 64;

    private final ShardLayout layout;
    private final BitSet generations = new BitSet();
    private final Map<TreePosition, byte[]> blocks = new HashMap<>();
    private long servedBytes;

    private record TreePosition(int index, int level) {
        TreePosition block() {
            return new TreePosition(index / BLOCK_HASHES, level);
        }

        int offset() {
            return index % BLOCK_HASHES * Bytes32.LENGTH;
        }
    }

    public PartialCopy(ShardLayout layout) {
        this.layout = layout;
    }

    /** Remembers a path that was verified against the shard root. */
    public void proved(int generation, List<Bytes32> path) {
        List<TreePosition> positions = positionsOf(generation);
        for (int i = 0; i < positions.size(); i++) {
            TreePosition position = positions.get(i);
            byte[] block = blocks.computeIfAbsent(position.block(), _ -> new byte[BLOCK_HASHES * Bytes32.LENGTH]);
            System.arraycopy(path.get(i).toArray(), 0, block, position.offset(), Bytes32.LENGTH);
        }
    }

    /** Offers a generation that is in the file, and whose path was {@linkplain #proved proved}. */
    public void stored(int generation) {
        generations.set(generation);
    }

    /** Offers nothing any more, because the capsule's file was deleted. */
    public void clear() {
        generations.clear();
    }

    /** Returns the path for a shard that is about to be served, or nothing if this copy lacks the shard. */
    public Optional<List<Bytes32>> serve(int generation, int shard) {
        if (!generations.get(generation) || shard >= layout.shardsOf(generation)) {
            return Optional.empty();
        }
        servedBytes += layout.shardLength(generation, shard);
        return Optional.of(positionsOf(generation).stream().map(this::hashAt).toList());
    }

    private Bytes32 hashAt(TreePosition position) {
        byte[] block = Objects.requireNonNull(blocks.get(position.block()));
        return Bytes32.of(Arrays.copyOfRange(block, position.offset(), position.offset() + Bytes32.LENGTH));
    }

    private List<TreePosition> positionsOf(int generation) {
        List<TreePosition> positions = new ArrayList<>();
        for (int level = 0, size = layout.generations(); size > 1; level++, size = (size + 1) / 2) {
            int neighbour = (generation >> level) ^ 1;
            if (neighbour < size) {
                positions.add(new TreePosition(neighbour, level));
            }
        }
        return positions;
    }

    BitSet generations(int from, int to) {
        return generations.get(from, to);
    }

    public ShardLayout layout() {
        return layout;
    }

    public long servedBytes() {
        return servedBytes;
    }
}
