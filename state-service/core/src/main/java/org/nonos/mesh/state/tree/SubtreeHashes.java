package org.nonos.mesh.state.tree;

import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Computes the hashes that {@code docs/spec/state.md} defines, for keys that lie ascending in one array. */
final class SubtreeHashes {

    private static final int KEY = Bytes32.LENGTH;

    private final String name;
    private final String bucketDomain;
    private final String innerDomain;
    private final Map<Bytes32, Bytes32> values;

    /** @param values is a live view of the values that are not zero */
    SubtreeHashes(String name, Map<Bytes32, Bytes32> values) {
        this.name = name;
        this.bucketDomain = "state-bucket/" + name;
        this.innerDomain = "state-inner/" + name;
        this.values = values;
    }

    Bytes32 ofRoot(int size, Bytes32 top) {
        return Hashes.domain("state-tree/" + name, new ByteWriter(8).u63(size).toArray(), top.toArray());
    }

    /** Returns the hash of the subtree of these keys, which share their first {@code depth} half-bytes. */
    Bytes32 of(byte[] keys, int depth) {
        int count = SortedKeys.count(keys);
        if (count == 0) {
            return Bytes32.ZERO;
        }
        return count <= TreeNode.BUCKET_KEYS ? ofBucket(keys, count) : ofInner(ofChildren(keys, depth));
    }

    List<Bytes32> ofChildren(byte[] keys, int depth) {
        return SortedKeys.split(keys, depth).stream()
                .map(part -> of(part, depth + 1))
                .toList();
    }

    Bytes32 ofInner(List<Bytes32> children) {
        ByteWriter writer = new ByteWriter(TreeNode.FAN_OUT * KEY);
        children.forEach(writer::bytes32);
        return Hashes.domain(innerDomain, writer.toArray());
    }

    /** Hashes {@code count u8 | (key 32 | value 32)…}. */
    private Bytes32 ofBucket(byte[] keys, int count) {
        byte[] encoded = new byte[1 + 2 * keys.length];
        encoded[0] = (byte) count;
        for (int index = 0; index < count; index++) {
            System.arraycopy(keys, KEY * index, encoded, 1 + 2 * KEY * index, KEY);
            Bytes32 value = values.isEmpty() ? null : values.get(SortedKeys.at(keys, index));
            if (value != null) {
                System.arraycopy(value.toArray(), 0, encoded, 1 + KEY * (2 * index + 1), KEY);
            }
        }
        return Hashes.domain(bucketDomain, encoded);
    }
}
