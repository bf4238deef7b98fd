package org.nonos.mesh.state.catalogue;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** Stores the receipts themselves, and finds them by id, by slot and by expiry. */
final class StoredReceipts {

    private final RowTables rows;
    private final ReceiptChecker checker;

    StoredReceipts(RowTables rows, ReceiptChecker checker) {
        this.rows = rows;
        this.checker = checker;
    }

    void put(ReceiptFacts receipt) {
        rows.put(CatalogueTables.RECEIPTS, receipt.id().toArray(), receipt.encoded());
        receipt.slot()
                .ifPresent(slot -> rows.put(
                        CatalogueTables.BY_SLOT, slot.toArray(), receipt.id().toArray()));
    }

    void remove(RecordKey key) {
        get(key.id())
                .flatMap(ReceiptFacts::slot)
                .ifPresent(slot -> rows.delete(CatalogueTables.BY_SLOT, slot.toArray()));
        rows.delete(CatalogueTables.RECEIPTS, key.id().toArray());
        rows.delete(CatalogueTables.BY_EXPIRY, key.byCycle());
    }

    Optional<ReceiptFacts> get(Bytes32 id) {
        return rows.get(CatalogueTables.RECEIPTS, id.toArray()).flatMap(this::decode);
    }

    private Optional<ReceiptFacts> decode(byte[] encoded) {
        return checker.reread(encoded).asOptional();
    }

    Optional<ReceiptFacts> inSlot(Bytes32 slot) {
        return rows.get(CatalogueTables.BY_SLOT, slot.toArray())
                .map(RecordKey::lastId)
                .flatMap(this::get);
    }

    /** Returns whether some receipt's id begins with these bytes. */
    boolean contains(long start) {
        return rows.under(
                        CatalogueTables.RECEIPTS,
                        new ByteWriter(Long.BYTES).i64(start).toArray())
                .findAny()
                .isPresent();
    }

    /** Returns the receipts that follow this one, in the order of their ids. */
    Stream<ReceiptFacts> after(Optional<Bytes32> id) {
        return rows.after(CatalogueTables.RECEIPTS, id.map(Bytes32::toArray).orElseGet(() -> new byte[0]))
                .flatMap(row -> decode(Objects.requireNonNull(row.value())).stream());
    }

    /** Makes {@link #takeExpired} return the receipt once it has expired. */
    void watchExpiry(RecordKey key) {
        rows.put(CatalogueTables.BY_EXPIRY, key.byCycle());
    }

    /** Returns the receipts whose expiry is watched, the first to expire first. */
    Stream<RecordKey> watched() {
        return rows.all(CatalogueTables.BY_EXPIRY).map(row -> RecordKey.ofCycleKey(row.key()));
    }

    /** Returns the watched receipts that expire after this cycle. */
    Stream<RecordKey> expiringAfter(long cycle) {
        return rows.after(
                        CatalogueTables.BY_EXPIRY,
                        new ByteWriter(Long.BYTES).i64(cycle + 1).toArray())
                .map(row -> RecordKey.ofCycleKey(row.key()));
    }

    void unwatch(RecordKey key) {
        rows.delete(CatalogueTables.BY_EXPIRY, key.byCycle());
    }

    List<RecordKey> takeExpired(long currentCycle, int max) {
        List<RecordKey> expired = watched()
                .takeWhile(key -> key.cycle() < currentCycle)
                .limit(max)
                .toList();
        expired.forEach(this::unwatch);
        return expired;
    }
}
