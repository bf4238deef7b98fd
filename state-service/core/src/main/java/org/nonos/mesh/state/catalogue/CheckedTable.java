package org.nonos.mesh.state.catalogue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.nonos.mesh.protocol.core.Write;

/**
 * A table whose values end with a CRC-32C of their row. The checksum lets the node trust its own records without verifying their signatures
 * again. A damaged row counts as missing, and makes the next start rebuild the indexes.
 */
record CheckedTable(RowTables rows, String name) {

    Optional<byte[]> get(byte[] key) {
        return rows.get(name, key).flatMap(value -> checked(key, value));
    }

    void put(byte[] key, byte[] value) {
        rows.put(
                name,
                key,
                ByteBuffer.allocate(value.length + Integer.BYTES)
                        .put(value)
                        .putInt(checksum(key, value))
                        .array());
    }

    void delete(byte[] key) {
        rows.delete(name, key);
    }

    /** Returns the intact rows that follow a key, without their checksums. */
    Stream<Write> after(byte[] key) {
        return rows.after(name, key)
                .flatMap(row -> checked(row.key(), Objects.requireNonNull(row.value())).stream()
                        .map(value -> Write.put(name, row.key(), value)));
    }

    private Optional<byte[]> checked(byte[] key, byte[] stored) {
        Optional<byte[]> value = intact(key, stored);
        if (value.isEmpty()) {
            rows.write(CatalogueTables.rebuildWanted());
        }
        return value;
    }

    /** Returns the value without its checksum, or nothing if the checksum is wrong. */
    static Optional<byte[]> intact(byte[] key, byte[] stored) {
        int length = stored.length - Integer.BYTES;
        return length < 0
                ? Optional.empty()
                : Optional.of(Arrays.copyOf(stored, length))
                        .filter(value ->
                                checksum(key, value) == ByteBuffer.wrap(stored).getInt(length));
    }

    private static int checksum(byte[] key, byte[] value) {
        CRC32C crc = new CRC32C();
        crc.update(key);
        crc.update(value);
        return (int) crc.getValue();
    }
}
