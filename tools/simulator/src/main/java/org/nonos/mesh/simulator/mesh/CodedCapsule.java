package org.nonos.mesh.simulator.mesh;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect.ServeShard;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.reuse.IndexPage;
import org.nonos.mesh.state.reuse.RollingChecksum;

/** The shards and proofs of a published capsule. All simulated holders share one instance, which saves memory. */
final class CodedCapsule {

    private final ShardLayout layout;
    private final List<List<byte[]>> shards = new ArrayList<>();
    private final List<List<Bytes32>> hashes;
    private final ShardTree tree;
    private final Map<Integer, long[]> checksumsByPage = new HashMap<>();

    CodedCapsule(byte[] content, Coding coding) {
        layout = new ShardLayout(content.length, coding);
        for (int i = 0; i < layout.generations(); i++) {
            int from = (int) layout.offsetOf(i);
            shards.add(layout.shards(i, layout.split(i, Arrays.copyOfRange(content, from, from + layout.bytesOf(i)))));
        }
        hashes = shards.stream().map(ShardLayout::hashes).toList();
        tree = new ShardTree(hashes.stream().map(ShardTree::leaf).toList());
    }

    int generations() {
        return layout.generations();
    }

    Bytes32 root() {
        return tree.root();
    }

    List<List<Bytes32>> hashes() {
        return hashes;
    }

    ShardLayout layout() {
        return layout;
    }

    /** The index is counted over all generations. */
    byte[] chunk(int index) {
        int perGeneration = layout.coding().dataShards();
        return shards.get(index / perGeneration).get(index % perGeneration);
    }

    private List<byte[]> chunks(int generation) {
        return shards.get(generation).subList(0, layout.chunksOf(generation));
    }

    byte[] read(long offset, int length) {
        ByteBuffer read = ByteBuffer.allocate(length);
        while (read.hasRemaining()) {
            int at = (int) offset + read.position();
            byte[] chunk = chunk(at / ShardLayout.CHUNK_BYTES);
            int from = at % ShardLayout.CHUNK_BYTES;
            read.put(chunk, from, Math.min(read.remaining(), chunk.length - from));
        }
        return read.array();
    }

    StreamMessage.Shard shard(ServeShard wanted, Conduct conduct) {
        int generation = wanted.generation();
        int shard = wanted.shard();
        List<Bytes32> neighbours = new ArrayList<>(hashes.get(generation));
        neighbours.remove(shard);
        byte[] content = conduct.serves(shards.get(generation).get(shard));
        List<Bytes32> path = wanted.path().orElseGet(() -> tree.path(generation));
        return new StreamMessage.Shard(wanted.request(), neighbours, path, content, TransferShape.ANSWER_BYTES);
    }

    StreamMessage.Index index(int request, int pageNumber) {
        IndexPage page = new IndexPage(layout, pageNumber);
        long[] checksums = checksumsByPage.computeIfAbsent(
                pageNumber,
                _ -> page.generations().stream()
                        .flatMap(generation -> chunks(generation).stream())
                        .mapToLong(RollingChecksum::of)
                        .toArray());
        return page.answer(request, page.generations().stream().map(hashes::get).toList(), checksums, tree);
    }
}
