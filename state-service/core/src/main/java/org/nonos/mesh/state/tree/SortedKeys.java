package org.nonos.mesh.state.tree;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Sets of 32-byte keys that lie ascending in one array. No array is changed. */
final class SortedKeys {

    private static final int KEY = Bytes32.LENGTH;

    static final byte[] NONE = {};

    private SortedKeys() {}

    static int count(byte[] keys) {
        return keys.length / KEY;
    }

    /** Returns {@link Bytes32#start} of each key. */
    static long[] starts(byte[] keys) {
        ByteBuffer all = ByteBuffer.wrap(keys);
        long[] starts = new long[count(keys)];
        Arrays.setAll(starts, index -> all.getLong(KEY * index));
        return starts;
    }

    /** Divides keys that share {@code depth} half-bytes into sixteen sets, by their next half-byte. */
    static List<byte[]> split(byte[] keys, int depth) {
        List<byte[]> parts = new ArrayList<>(TreeNode.FAN_OUT);
        for (int digit = 0, end = 0; digit < TreeNode.FAN_OUT; digit++) {
            int first = end;
            while (end < count(keys) && digit(keys, end, depth) == digit) {
                end++;
            }
            parts.add(first == end ? NONE : Arrays.copyOfRange(keys, KEY * first, KEY * end));
        }
        return parts;
    }

    static byte[] with(byte[] keys, Bytes32 key) {
        int index = find(keys, key);
        if (index >= 0) {
            return keys;
        }
        int at = KEY * (-index - 1);
        return ByteBuffer.allocate(keys.length + KEY)
                .put(keys, 0, at)
                .put(key.toArray())
                .put(keys, at, keys.length - at)
                .array();
    }

    static byte[] without(byte[] keys, Bytes32 key) {
        int at = KEY * find(keys, key);
        return at < 0
                ? keys
                : ByteBuffer.allocate(keys.length - KEY)
                        .put(keys, 0, at)
                        .put(keys, at + KEY, keys.length - at - KEY)
                        .array();
    }

    static Bytes32 at(byte[] keys, int index) {
        return Bytes32.of(Arrays.copyOfRange(keys, KEY * index, KEY * (index + 1)));
    }

    /** A half-byte of the key with that index. */
    private static int digit(byte[] keys, int index, int depth) {
        return keys[KEY * index + depth / 2] >> (depth % 2 == 0 ? 4 : 0) & 15;
    }

    /** Answers as {@link Arrays#binarySearch(byte[], byte)} does. */
    static int find(byte[] keys, Bytes32 key) {
        byte[] wanted = key.toArray();
        int low = 0;
        for (int high = keys.length / KEY; low < high; ) {
            int middle = (low + high) >>> 1;
            int order = Arrays.compareUnsigned(keys, KEY * middle, KEY * (middle + 1), wanted, 0, KEY);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return -low - 1;
    }
}
