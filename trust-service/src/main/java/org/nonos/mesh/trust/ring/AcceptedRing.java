package org.nonos.mesh.trust.ring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.SharedValues;

/**
 * A ring that this node holds to be valid, with its members' keys as they were when it took it.
 *
 * @param record the newest proposal of it
 * @param keys of the members, in their order; a binding is all zeros where the row was stored without
 * @param proposers whoever proposed it in that epoch and has not gone over to a larger one; may be empty
 */
record AcceptedRing(RingRecord record, List<ProofKey> keys, Set<NodeId> proposers) {

    AcceptedRing {
        keys = List.copyOf(keys);
        proposers = Set.copyOf(proposers);
    }

    RingStatement statement() {
        return record.statement();
    }

    Bytes32 root() {
        return statement().ringRoot();
    }

    long epoch() {
        return statement().epoch();
    }

    int size() {
        return keys.size();
    }

    boolean holds(NodeId node) {
        return Collections.binarySearch(statement().members(), node) >= 0;
    }

    List<NodeId> members() {
        return statement().members();
    }

    /** A member's key, if it has the binding by which others can check it. */
    Optional<ProofKey> boundKeyOf(NodeId node) {
        int index = Collections.binarySearch(members(), node);
        return index < 0 || Arrays.equals(keys.get(index).binding(), new byte[ProofKey.BINDING_BYTES])
                ? Optional.empty()
                : Optional.of(keys.get(index));
    }

    AcceptedRing with(Set<NodeId> others) {
        return new AcceptedRing(record, keys, others);
    }

    /** @param key a commitment or a leaf */
    List<NodeId> ownersOf(byte[] key) {
        return IntStream.range(0, size())
                .filter(i -> Arrays.equals(keys.get(i).commitment(), key)
                        || Arrays.equals(keys.get(i).leaf(), key))
                .mapToObj(i -> statement().members().get(i))
                .toList();
    }

    /** {@code record length 2 | record | commitments | leaves | bindings}. */
    byte[] encode() {
        ByteWriter out = new ByteWriter(64).var(record.encode());
        keys.forEach(key -> out.bytes(key.commitment()));
        keys.forEach(key -> out.bytes(key.leaf()));
        keys.forEach(key -> out.bytes(key.binding()));
        return out.toArray();
    }

    /** From this node's own store. */
    static Decoded<AcceptedRing> decodeStored(byte[] bytes) {
        return SharedValues.of(bytes, AcceptedRing::parse);
    }

    private static Decoded<AcceptedRing> parse(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes);
        byte[] encoded = reader.var(RingRecord.MAX_BYTES);
        return RingRecord.decodeStored(encoded).then(record -> {
            int members = record.statement().members().size();
            List<byte[]> commitments = each(reader, members, ProofKey.COMMITMENT_BYTES);
            List<byte[]> leaves = each(reader, members, ProofKey.LEAF_BYTES);
            List<byte[]> bindings = each(reader, members, ProofKey.BINDING_BYTES);
            return reader.finish(() -> new AcceptedRing(
                    record,
                    IntStream.range(0, members)
                            .mapToObj(i -> new ProofKey(commitments.get(i), leaves.get(i), bindings.get(i)))
                            .toList(),
                    Set.of(record.statement().proposer())));
        });
    }

    private static List<byte[]> each(ByteReader reader, int count, int bytes) {
        List<byte[]> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(reader.bytes(bytes));
        }
        return all;
    }
}
