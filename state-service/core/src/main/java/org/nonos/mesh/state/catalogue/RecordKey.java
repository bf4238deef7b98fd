package org.nonos.mesh.state.catalogue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/**
 * Names a record in an index. Cycles are never negative, so their bytes sort as the numbers do.
 *
 * @param group is the publisher of a manifest, or the capsule of a receipt
 * @param cycle is the cycle in which a manifest was published, or in which a receipt expires
 */
record RecordKey(Bytes32 group, long cycle, Bytes32 id) {

    private static final int BYTES = 2 * Bytes32.LENGTH + Long.BYTES;

    static RecordKey of(ReceiptFacts receipt) {
        return new RecordKey(receipt.capsuleId(), receipt.expiresCycle(), receipt.id());
    }

    static RecordKey of(Manifest manifest) {
        CapsuleDescription description = manifest.description();
        return new RecordKey(description.publisher().key(), description.publishedCycle(), manifest.capsuleId());
    }

    /** Returns {@code group | cycle i64 | id}. */
    byte[] byGroup() {
        return new ByteWriter(BYTES).bytes32(group).i64(cycle).bytes32(id).toArray();
    }

    /** Returns {@code cycle i64 | group | id}. */
    byte[] byCycle() {
        return new ByteWriter(BYTES).i64(cycle).bytes32(group).bytes32(id).toArray();
    }

    static RecordKey ofGroupKey(byte[] key) {
        return new RecordKey(idAt(key, 0), longAt(key, Bytes32.LENGTH), lastId(key));
    }

    static RecordKey ofCycleKey(byte[] key) {
        return new RecordKey(idAt(key, Long.BYTES), longAt(key, 0), lastId(key));
    }

    /** Returns {@code number i64 | id}. */
    static byte[] numbered(long number, Bytes32 id) {
        return new ByteWriter(Long.BYTES + Bytes32.LENGTH)
                .i64(number)
                .bytes32(id)
                .toArray();
    }

    /** Returns the id with which an index key ends. */
    static Bytes32 lastId(byte[] key) {
        return idAt(key, Math.max(0, key.length - Bytes32.LENGTH));
    }

    /** A key that the disk has shortened is filled with zeros here and in {@link #longAt}. */
    static Bytes32 idAt(byte[] key, int at) {
        return Bytes32.of(part(key, at, Bytes32.LENGTH));
    }

    static long longAt(byte[] key, int at) {
        return ByteBuffer.wrap(part(key, at, Long.BYTES)).getLong();
    }

    private static byte[] part(byte[] key, int at, int length) {
        return at > key.length ? new byte[length] : Arrays.copyOfRange(key, at, at + length);
    }

    /** Returns a key that sorts the largest size first, and among equal sizes the highest group. */
    static byte[] largestFirst(int size, Bytes32 group) {
        return inverted(new ByteWriter().u32(size).bytes32(group).toArray());
    }

    static Bytes32 groupOfLargestFirst(byte[] key) {
        return lastId(inverted(key));
    }

    /** Returns bytes that sort in the opposite order. */
    static byte[] inverted(byte[] key) {
        byte[] inverted = new byte[key.length];
        for (int i = 0; i < key.length; i++) {
            inverted[i] = (byte) ~key[i];
        }
        return inverted;
    }
}
