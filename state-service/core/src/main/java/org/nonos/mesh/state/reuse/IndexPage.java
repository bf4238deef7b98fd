package org.nonos.mesh.state.reuse;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;

/**
 * A part of a capsule's index. Its generations form a subtree of the shard tree, so each page is proved on its own.
 *
 * @param number 0 to {@link #count} - 1
 */
public record IndexPage(ShardLayout layout, int number) {

    /** What the index says of one generation: the hashes of its shards, and the checksums of its chunks. */
    public record Entry(List<Bytes32> hashes, List<Long> checksums) {}

    public static int count(ShardLayout layout) {
        return Math.ceilDiv(layout.generations(), StreamCodec.INDEX_PAGE_GENERATIONS);
    }

    public int firstGeneration() {
        return number * StreamCodec.INDEX_PAGE_GENERATIONS;
    }

    public List<Integer> generations() {
        int end = Math.min(layout.generations(), firstGeneration() + StreamCodec.INDEX_PAGE_GENERATIONS);
        return IntStream.range(firstGeneration(), end).boxed().toList();
    }

    /**
     * @param hashes the shard hashes of each of its generations
     * @param checksums of all its chunks
     */
    public StreamMessage.Index answer(int request, List<List<Bytes32>> hashes, long[] checksums, ShardTree tree) {
        return answer(request, hashes, checksums, tree.path(firstGeneration()));
    }

    /** @param path leads from the page's first generation to the shard root */
    public StreamMessage.Index answer(int request, List<List<Bytes32>> hashes, long[] checksums, List<Bytes32> path) {
        return new StreamMessage.Index(
                request,
                hashes.stream().flatMap(List::stream).toList(),
                Arrays.stream(checksums).boxed().toList(),
                path.subList(path.size() - ShardTree.pathLength(number, count(layout)), path.size()),
                TransferShape.ANSWER_BYTES);
    }

    /** The entries of its generations, if the answer has the right shape and its hashes lead to the root. */
    public Optional<List<Entry>> check(StreamMessage.Index answer, Bytes32 shardRoot) {
        List<Integer> generations = generations();
        int allShards = generations.stream().mapToInt(layout::shardsOf).sum();
        int allChunks = generations.stream().mapToInt(layout::chunksOf).sum();
        if (answer.messageBytes() != TransferShape.ANSWER_BYTES
                || answer.hashes().size() != allShards
                || answer.checksums().size() != allChunks) {
            return Optional.empty();
        }
        List<Entry> entries = new ArrayList<>();
        int shard = 0;
        int chunk = 0;
        for (int generation : generations) {
            entries.add(new Entry(
                    List.copyOf(answer.hashes().subList(shard, shard + layout.shardsOf(generation))),
                    List.copyOf(answer.checksums().subList(chunk, chunk + layout.chunksOf(generation)))));
            shard += layout.shardsOf(generation);
            chunk += layout.chunksOf(generation);
        }
        Bytes32 subtree = new ShardTree(entries.stream()
                        .map(entry -> ShardTree.leaf(entry.hashes()))
                        .toList())
                .root();
        return ShardTree.rootFrom(number, count(layout), subtree, answer.path())
                .filter(shardRoot::equals)
                .map(_ -> entries);
    }
}
