package org.nonos.mesh.state.tree;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The few keys of a bucket, ascending in one array, so that a tree without values takes little more than its keys. */
final class BucketEntries {

    private static final int KEY = Bytes32.LENGTH;

    private byte[] keys;

    /** Those that are not zero. */
    private Map<Bytes32, Bytes32> values = Map.of();

    /** @param keys ascending; not copied */
    BucketEntries(byte[] keys) {
        this.keys = keys;
    }

    int size() {
        return keys.length / KEY;
    }

    @Nullable
    Bytes32 get(Bytes32 key) {
        return SortedKeys.find(keys, key) < 0 ? null : values.getOrDefault(key, Bytes32.ZERO);
    }

    void put(Bytes32 key, Bytes32 value) {
        keys = SortedKeys.with(keys, key);
        set(key, value);
    }

    void remove(Bytes32 key) {
        keys = SortedKeys.without(keys, key);
        set(key, Bytes32.ZERO);
    }

    private void set(Bytes32 key, Bytes32 value) {
        if (!value.equals(values.getOrDefault(key, Bytes32.ZERO))) {
            values = new HashMap<>(values);
            values.put(key, value);
            values.remove(key, Bytes32.ZERO);
        }
    }

    List<Bytes32> keys() {
        return IntStream.range(0, size())
                .mapToObj(index -> SortedKeys.at(keys, index))
                .toList();
    }

    void forEach(BiConsumer<Bytes32, Bytes32> visitor) {
        keys().forEach(key -> visitor.accept(key, values.getOrDefault(key, Bytes32.ZERO)));
    }

    void forEachStart(LongConsumer start) {
        ByteBuffer all = ByteBuffer.wrap(keys);
        for (int at = 0; at < keys.length; at += KEY) {
            start.accept(all.getLong(at));
        }
    }

    /** {@code count u8 | (key 32 | value 32)…}, as it is hashed. */
    byte[] encode() {
        byte[] encoded = new byte[1 + 2 * keys.length];
        encoded[0] = (byte) size();
        for (int at = 0; at < keys.length; at += KEY) {
            System.arraycopy(keys, at, encoded, 1 + 2 * at, KEY);
        }
        values.forEach((key, value) ->
                System.arraycopy(value.toArray(), 0, encoded, 1 + KEY * (2 * SortedKeys.find(keys, key) + 1), KEY));
        return encoded;
    }
}
