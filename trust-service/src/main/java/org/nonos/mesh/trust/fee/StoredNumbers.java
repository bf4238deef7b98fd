package org.nonos.mesh.trust.fee;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** The few single numbers that outlast a restart, by name. */
final class StoredNumbers {

    private final Map<String, Long> numbers = new HashMap<>();

    boolean restore(byte[] key, byte[] value) {
        numbers.put(new String(key, StandardCharsets.US_ASCII), new ByteReader(value).i64());
        return value.length == Long.BYTES;
    }

    long get(String name, long otherwise) {
        return numbers.getOrDefault(name, otherwise);
    }

    static Write row(String name, long value) {
        return Write.put(
                FeeCore.NUMBERS,
                name.getBytes(StandardCharsets.US_ASCII),
                new ByteWriter(Long.BYTES).i64(value).toArray());
    }
}
