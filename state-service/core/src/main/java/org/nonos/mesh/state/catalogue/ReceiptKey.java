package org.nonos.mesh.state.catalogue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** What the indexes of {@link PendingReceipts} hold of a receipt: enough to remove one whose own row cannot be read. */
record ReceiptKey(Bytes32 capsuleId, long expiresCycle, Bytes32 id, Optional<Bytes32> slot) {

    private static final int BYTES = 2 * Bytes32.LENGTH + Long.BYTES;

    static ReceiptKey of(ReceiptFacts receipt) {
        return new ReceiptKey(receipt.capsuleId(), receipt.expiresCycle(), receipt.id(), receipt.slot());
    }

    Write byCapsule() {
        return Write.put(
                Tables.PENDING_BY_CAPSULE,
                new ByteWriter(BYTES)
                        .bytes32(capsuleId)
                        .i64(expiresCycle)
                        .bytes32(id)
                        .toArray(),
                slotBytes());
    }

    Write byExpiry() {
        return Write.put(
                Tables.PENDING_BY_EXPIRY,
                new ByteWriter(BYTES)
                        .i64(expiresCycle)
                        .bytes32(id)
                        .bytes32(capsuleId)
                        .toArray(),
                slotBytes());
    }

    private byte[] slotBytes() {
        return slot.map(Bytes32::toArray).orElse(new byte[0]);
    }

    static ReceiptKey ofCapsuleRow(Write row) {
        ByteBuffer key = ByteBuffer.wrap(Arrays.copyOf(row.key(), BYTES));
        return new ReceiptKey(hash(key), key.getLong(), hash(key), slotOf(row));
    }

    static ReceiptKey ofExpiryRow(Write row) {
        ByteBuffer key = ByteBuffer.wrap(Arrays.copyOf(row.key(), BYTES));
        long expiresCycle = key.getLong();
        Bytes32 id = hash(key);
        return new ReceiptKey(hash(key), expiresCycle, id, slotOf(row));
    }

    private static Bytes32 hash(ByteBuffer from) {
        byte[] bytes = new byte[Bytes32.LENGTH];
        from.get(bytes);
        return Bytes32.of(bytes);
    }

    private static Optional<Bytes32> slotOf(Write row) {
        return Optional.ofNullable(row.value())
                .filter(value -> value.length == Bytes32.LENGTH)
                .map(Bytes32::of);
    }
}
