package org.nonos.mesh.simulator.mesh;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect.ReuseChunks;
import org.nonos.mesh.state.api.StateEffect.ServeIndex;
import org.nonos.mesh.state.api.StateEffect.ServeShard;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.reuse.ChunkFinder;

/**
 * The content on a node's disk, which outlives the node's process. Stored chunks are compared with the published ones
 * and then dropped, so a node only remembers which generations it has and whether any of them differed.
 */
final class SimulatedContent {

    private final Map<Bytes32, CodedCapsule> published;
    private final Map<Bytes32, BitSet> stored = new HashMap<>();
    private final Map<Bytes32, BitSet> writtenChunks = new HashMap<>();
    private final Set<Bytes32> altered = new HashSet<>();

    /** @param published the capsules of the whole mesh */
    SimulatedContent(Map<Bytes32, CodedCapsule> published) {
        this.published = published;
    }

    /** Whether all of the capsule is here. */
    boolean isWhole(Bytes32 capsule) {
        return present(capsule).cardinality() == coded(capsule).generations();
    }

    /** Whether all of the capsule is here, with exactly the published bytes. */
    boolean isAsPublished(Bytes32 capsule) {
        return isWhole(capsule) && !altered.contains(capsule);
    }

    void publish(Bytes32 capsule, CodedCapsule coded) {
        published.put(capsule, coded);
        generations(capsule).set(0, coded.generations());
    }

    /** An empty chunk stands for one that was reused. */
    void keep(Bytes32 capsule, int generation, List<byte[]> chunks) {
        int first = coded(capsule).layout().firstChunkOf(generation);
        for (int i = 0; i < chunks.size(); i++) {
            if (chunks.get(i).length > 0) {
                write(capsule, first + i, chunks.get(i));
            }
        }
    }

    /** Runs the real search on the previous version, and returns the chunks that were copied. */
    BitSet reuse(ReuseChunks wanted) {
        ChunkFinder finder = new ChunkFinder(wanted.layout(), wanted.missing(), wanted.previousBytes());
        CodedCapsule previous = coded(wanted.previousId());
        BitSet copied = new BitSet();
        for (var block = finder.next(); block.isPresent(); block = finder.next()) {
            byte[] bytes = previous.read(block.get().offset(), block.get().length());
            for (ChunkFinder.Found found : finder.search(bytes)) {
                write(wanted.capsuleId(), found.index(), found.content());
                copied.set(found.index());
            }
        }
        return copied;
    }

    private void write(Bytes32 capsule, int index, byte[] chunk) {
        if (!Arrays.equals(chunk, coded(capsule).chunk(index))) {
            altered.add(capsule);
        }
        BitSet chunks = writtenChunks.computeIfAbsent(capsule, _ -> new BitSet());
        chunks.set(index);
        ShardLayout layout = coded(capsule).layout();
        int generation = index / layout.coding().dataShards();
        int first = layout.firstChunkOf(generation);
        if (chunks.nextClearBit(first) >= first + layout.chunksOf(generation)) {
            generations(capsule).set(generation);
        }
    }

    BitSet present(Bytes32 capsule) {
        return (BitSet) stored.getOrDefault(capsule, new BitSet()).clone();
    }

    StreamMessage shard(ServeShard wanted, Conduct conduct) {
        boolean provable = wanted.path().isPresent() || isWhole(wanted.capsuleId());
        return provable && generations(wanted.capsuleId()).get(wanted.generation())
                ? coded(wanted.capsuleId()).shard(wanted, conduct)
                : new StreamMessage.Refused(wanted.request(), StreamMessage.Refusal.NOT_HELD);
    }

    /** The checksums of an index are computed from the content, so only a complete holder has them. */
    StreamMessage index(ServeIndex wanted) {
        return isWhole(wanted.capsuleId())
                ? coded(wanted.capsuleId()).index(wanted.request(), wanted.page())
                : new StreamMessage.Refused(wanted.request(), StreamMessage.Refusal.NOT_HELD);
    }

    private BitSet generations(Bytes32 capsule) {
        return stored.computeIfAbsent(capsule, _ -> new BitSet());
    }

    private CodedCapsule coded(Bytes32 capsule) {
        return Objects.requireNonNull(published.get(capsule), "nobody has published this capsule");
    }
}
