package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect.ServeShard;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.message.StreamMessage.Shard;

/** The content on a node's disk, by capsule and generation. It outlives the node's process. */
final class SimulatedContent {

    private final Map<Bytes32, TreeMap<Integer, Generation>> capsules = new HashMap<>();
    private final Map<Bytes32, Integer> lengths = new HashMap<>();

    /** The chunks of one generation and the hashes of all its shards. */
    private record Generation(List<byte[]> chunks, List<Bytes32> hashes) {}

    /** A capsule that is about to be published. */
    record Coded(ShardLayout layout, List<List<byte[]>> chunks, List<List<Bytes32>> hashes) {

        Bytes32 root() {
            return new ShardTree(hashes.stream().map(ShardTree::leaf).toList()).root();
        }
    }

    static Coded code(byte[] content, Coding coding) {
        ShardLayout layout = new ShardLayout(content.length, coding);
        List<List<byte[]>> chunks = new ArrayList<>();
        List<List<Bytes32>> hashes = new ArrayList<>();
        for (int i = 0; i < layout.generations(); i++) {
            int from = (int) layout.offsetOf(i);
            chunks.add(layout.split(i, Arrays.copyOfRange(content, from, from + layout.bytesOf(i))));
            hashes.add(ShardLayout.hashes(layout.shards(i, chunks.getLast())));
        }
        return new Coded(layout, chunks, hashes);
    }

    /** Whether all of the capsule is here. */
    boolean isWhole(Bytes32 capsule) {
        return lengths.containsKey(capsule) && generations(capsule).size() == lengths.get(capsule);
    }

    /** Whether both have the same bytes of the capsule. */
    boolean equalsThatOf(SimulatedContent other, Bytes32 capsule) {
        return Arrays.deepEquals(chunks(capsule), other.chunks(capsule));
    }

    private byte[][] chunks(Bytes32 capsule) {
        return generations(capsule).values().stream()
                .flatMap(it -> it.chunks().stream())
                .toArray(byte[][]::new);
    }

    void keep(Bytes32 capsule, Coded coded) {
        lengths.put(capsule, coded.layout().generations());
        for (int i = 0; i < coded.chunks().size(); i++) {
            generations(capsule)
                    .put(i, new Generation(coded.chunks().get(i), coded.hashes().get(i)));
        }
    }

    void keep(Bytes32 capsule, ShardLayout layout, int generation, List<byte[]> chunks) {
        lengths.put(capsule, layout.generations());
        generations(capsule)
                .put(generation, new Generation(chunks, ShardLayout.hashes(layout.shards(generation, chunks))));
    }

    BitSet present(Bytes32 capsule) {
        BitSet present = new BitSet();
        generations(capsule).keySet().forEach(present::set);
        return present;
    }

    private Map<Integer, Generation> generations(Bytes32 capsule) {
        return capsules.computeIfAbsent(capsule, id -> new TreeMap<>());
    }

    Optional<Shard> shard(ServeShard wanted, Conduct conduct) {
        Map<Integer, Generation> all = generations(wanted.capsuleId());
        Generation generation = all.get(wanted.generation());
        if (generation == null || all.size() < wanted.layout().generations()) {
            return Optional.empty();
        }
        ShardTree tree = new ShardTree(
                all.values().stream().map(each -> ShardTree.leaf(each.hashes())).toList());
        List<Bytes32> neighbours = new ArrayList<>(generation.hashes());
        neighbours.remove(wanted.shard());
        List<byte[]> chunks = generation.chunks();
        byte[] content = wanted.shard() < chunks.size()
                ? chunks.get(wanted.shard())
                : wanted.layout().shards(wanted.generation(), chunks).get(wanted.shard());
        return Optional.of(new Shard(
                wanted.request(),
                neighbours,
                tree.path(wanted.generation()),
                conduct.serves(content),
                TransferShape.ANSWER_BYTES));
    }
}
