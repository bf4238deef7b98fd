package org.nonos.mesh.state.catalogue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;

/** A table of keys without values, which knows its size. While it is empty, nothing is read. */
final class KeyTable {

    private final RowTables rows;
    private final String table;
    private final StoredCount size;

    KeyTable(RowTables rows, String table) {
        this.rows = rows;
        this.table = table;
        this.size = new StoredCount(rows, table);
    }

    int size() {
        return size.get();
    }

    boolean contains(byte[] key) {
        return size() > 0 && rows.get(table, key).isPresent();
    }

    /** Returns false if the key was there already. */
    boolean add(byte[] key) {
        if (contains(key)) {
            return false;
        }
        rows.put(table, key);
        size.add(1);
        return true;
    }

    /** Returns false if the key was not there. */
    boolean remove(byte[] key) {
        if (!contains(key)) {
            return false;
        }
        rows.delete(table, key);
        size.add(-1);
        return true;
    }

    Stream<byte[]> after(byte[] key) {
        return size() == 0 ? Stream.empty() : rows.after(table, key).map(Write::key);
    }

    Stream<byte[]> under(byte[] prefix) {
        return size() == 0 ? Stream.empty() : rows.under(table, prefix).map(Write::key);
    }

    /** Returns the keys of a table of ids that follow this id, or all of them. */
    Stream<Bytes32> ids(Optional<Bytes32> after) {
        return after(after.map(Bytes32::toArray).orElseGet(() -> new byte[0])).map(RecordKey::lastId);
    }

    /** Returns up to {@code count} ids that follow this one, and continues with the first ids if there are too few. */
    List<Bytes32> idsAround(Bytes32 last, int count) {
        return Stream.concat(ids(Optional.of(last)), ids(Optional.empty()))
                .limit(Math.min(count, size()))
                .toList();
    }
}
