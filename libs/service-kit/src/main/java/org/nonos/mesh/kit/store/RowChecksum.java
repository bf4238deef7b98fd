package org.nonos.mesh.kit.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/**
 * Every stored value ends with four bytes: the CRC-32C of {@code key length i32 | key | value}, XORed with a tag of the table's name. An
 * intact row thus shows its own table, which lets {@link Salvage} place the rows of a page that nothing points to any more.
 */
final class RowChecksum {

    private RowChecksum() {}

    /** The factor spreads the bits, so that one flipped bit does not move a row into a table with a similar name. */
    static int tagOf(String table) {
        return table.hashCode() * 0x9E3779B1;
    }

    /** Returns the value as it is stored. */
    static byte[] append(String table, byte[] key, byte[] value) {
        return ByteBuffer.allocate(value.length + Integer.BYTES)
                .put(value)
                .putInt(crc(key, value, value.length) ^ tagOf(table))
                .array();
    }

    /** Returns the tag of the row's table if the row is intact. A damaged row gives another number, or none. */
    static OptionalInt tagIn(byte[] key, byte[] stored) {
        int length = stored.length - Integer.BYTES;
        return length < 0
                ? OptionalInt.empty()
                : OptionalInt.of(
                        crc(key, stored, length) ^ ByteBuffer.wrap(stored).getInt(length));
    }

    static boolean isIntact(String table, byte[] key, byte[] stored) {
        return tagIn(key, stored).equals(OptionalInt.of(tagOf(table)));
    }

    /** Returns an intact row's value without its checksum. */
    static byte[] strip(byte[] stored) {
        return Arrays.copyOf(stored, stored.length - Integer.BYTES);
    }

    private static int crc(byte[] key, byte[] value, int valueBytes) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(key.length).array());
        crc.update(key);
        crc.update(value, 0, valueBytes);
        return (int) crc.getValue();
    }
}
