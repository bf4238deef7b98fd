package org.nonos.mesh.state.catalogue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.tree.SortedKeys;

/**
 * The receipts that count against the limit. They and their indexes lie in the store ({@link Tables#PENDING}) and are read
 * when needed. They give way by the rule of {@link FairShare}, with capsules as groups.
 */
final class PendingReceipts {

    private static final byte[] NOTHING = {};
    private static final int PAGE_KEY_BYTES = 2;

    private final WriteBuffer rows;
    private final ReceiptChecker checker;
    private int size;

    PendingReceipts(WriteBuffer rows, ReceiptChecker checker) {
        this.rows = rows;
        this.checker = checker;
    }

    /** A row of {@link Tables#PENDING_IDS}. */
    void restore(byte[] ids) {
        size += ids.length / Bytes32.LENGTH;
    }

    int size() {
        return size;
    }

    /** Does nothing if it is there. */
    void add(ReceiptFacts receipt) {
        ReceiptKey key = ReceiptKey.of(receipt);
        if (changeIds(key, SortedKeys::with)) {
            rows.write(Write.put(Tables.PENDING, key.id().toArray(), receipt.encoded()));
            rows.write(key.byCapsule());
            rows.write(key.byExpiry());
            key.slot()
                    .ifPresent(slot -> rows.write(Write.put(
                            Tables.PENDING_BY_SLOT, slot.toArray(), key.id().toArray())));
        }
    }

    void remove(ReceiptKey key) {
        if (changeIds(key, SortedKeys::without)) {
            rows.write(Write.delete(Tables.PENDING, key.id().toArray()));
            rows.write(Write.delete(Tables.PENDING_BY_CAPSULE, key.byCapsule().key()));
            rows.write(Write.delete(Tables.PENDING_BY_EXPIRY, key.byExpiry().key()));
            key.slot().ifPresent(slot -> rows.write(Write.delete(Tables.PENDING_BY_SLOT, slot.toArray())));
        }
    }

    /** Reads all before it writes anything, so that a failing disk leaves nothing half done. False if nothing changes. */
    private boolean changeIds(ReceiptKey key, BiFunction<byte[], Bytes32, byte[]> change) {
        byte[] page = Arrays.copyOf(key.id().toArray(), PAGE_KEY_BYTES);
        byte[] before = rows.get(Tables.PENDING_IDS, page).orElse(NOTHING);
        byte[] ids = change.apply(before, key.id());
        int more = Integer.signum(ids.length - before.length);
        if (more != 0) {
            recount(key.capsuleId().toArray(), more);
            rows.write(new Write(Tables.PENDING_IDS, page, ids.length == 0 ? null : ids));
            size += more;
        }
        return more != 0;
    }

    private void recount(byte[] capsule, int more) {
        int before = rows.get(Tables.PENDING_COUNT, capsule)
                .map(count ->
                        ByteBuffer.wrap(Arrays.copyOf(count, Integer.BYTES)).getInt())
                .orElse(0);
        int count = before + more;
        if (before > 0) {
            rows.write(Write.delete(Tables.PENDING_BY_COUNT, largestFirst(before, capsule)));
        }
        if (count > 0) {
            rows.write(Write.put(Tables.PENDING_BY_COUNT, largestFirst(count, capsule), capsule));
        }
        rows.write(new Write(
                Tables.PENDING_COUNT,
                capsule,
                count > 0 ? new ByteWriter(Integer.BYTES).u32(count).toArray() : null));
    }

    private static byte[] largestFirst(int count, byte[] capsule) {
        byte[] key = new ByteWriter().u32(count).bytes(capsule).toArray();
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) ~key[i];
        }
        return key;
    }

    /** Empty also where the disk has changed it. */
    Optional<ReceiptFacts> get(Bytes32 id) {
        return get(id.toArray());
    }

    private Optional<ReceiptFacts> get(byte[] id) {
        return rows.get(Tables.PENDING, id)
                .flatMap(encoded -> checker.reread(encoded).asOptional())
                .filter(receipt -> Arrays.equals(id, receipt.id().toArray()));
    }

    Optional<ReceiptFacts> inSlot(Bytes32 slot) {
        return rows.get(Tables.PENDING_BY_SLOT, slot.toArray()).flatMap(this::get);
    }

    /** The first to expire first. */
    Stream<ReceiptFacts> of(Bytes32 capsuleId) {
        return keysOf(capsuleId.toArray()).flatMap(key -> get(key.id()).stream());
    }

    private Stream<ReceiptKey> keysOf(byte[] capsule) {
        return after(Tables.PENDING_BY_CAPSULE, capsule)
                .map(ReceiptKey::ofCapsuleRow)
                .takeWhile(key -> Arrays.equals(capsule, key.capsuleId().toArray()));
    }

    Stream<ReceiptKey> byExpiry() {
        return after(Tables.PENDING_BY_EXPIRY, NOTHING).map(ReceiptKey::ofExpiryRow);
    }

    Optional<ReceiptKey> nextToGiveWay() {
        return after(Tables.PENDING_BY_COUNT, NOTHING)
                .flatMap(row -> keysOf(Objects.requireNonNull(row.value())).findFirst().stream())
                .findFirst();
    }

    /** In the order of their ids. */
    Stream<ReceiptFacts> after(Optional<Bytes32> id) {
        return after(Tables.PENDING, id.map(Bytes32::toArray).orElse(NOTHING)).flatMap(row -> get(row.key()).stream());
    }

    private Stream<Write> after(String table, byte[] key) {
        return size == 0 ? Stream.empty() : rows.after(table, key);
    }
}
