package org.nonos.mesh.simulator.mesh;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect.ServeIndex;
import org.nonos.mesh.state.api.StateEffect.ServeShard;
import org.nonos.mesh.state.message.StreamMessage;

/**
 * The content on a node's disk, which outlives the node's process. Stored chunks are compared with the published ones
 * and then dropped, so a node only remembers which generations it has and whether any of them differed.
 */
final class SimulatedContent {

    private final Map<Bytes32, CodedCapsule> published;
    private final Map<Bytes32, BitSet> stored = new HashMap<>();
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

    void keep(Bytes32 capsule, int generation, List<byte[]> chunks) {
        generations(capsule).set(generation);
        if (!Arrays.deepEquals(
                chunks.toArray(), coded(capsule).chunks(generation).toArray())) {
            altered.add(capsule);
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
