package org.nonos.mesh.state.catalogue;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Write;

/** Holds rows that must never reach the disk. */
final class MemoryTables implements RowTables {

    private final Map<String, NavigableMap<byte[], Write>> tables = new HashMap<>();

    @Override
    public Optional<byte[]> get(String table, byte[] key) {
        return Optional.ofNullable(rowsOf(table).get(key)).map(row -> Objects.requireNonNull(row.value()));
    }

    @Override
    public Stream<Write> after(String table, byte[] key) {
        NavigableMap<byte[], Write> rows = rowsOf(table);
        return Stream.iterate(rows.higherEntry(key), Objects::nonNull, row -> rows.higherEntry(row.getKey()))
                .map(Map.Entry::getValue);
    }

    @Override
    public void write(Write write) {
        rowsOf(write.table()).compute(write.key(), (_, _) -> write.value() == null ? null : write);
    }

    private NavigableMap<byte[], Write> rowsOf(String table) {
        return tables.computeIfAbsent(table, _ -> new TreeMap<>(Arrays::compareUnsigned));
    }
}
