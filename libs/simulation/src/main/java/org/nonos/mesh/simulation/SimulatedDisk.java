package org.nonos.mesh.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.SharedValues;

/** What one layer of a node has synced. It outlives the node's process. */
public final class SimulatedDisk implements Rows {

    private final Map<String, NavigableMap<byte[], byte[]>> tables = new HashMap<>();
    private final long syncMicros;

    /** @param syncMicros how long a {@link SimulatedLoop} waits for a transaction; with 0 it does not wait */
    public SimulatedDisk(long syncMicros) {
        this.syncMicros = syncMicros;
    }

    long syncMicros() {
        return syncMicros;
    }

    public void write(List<Write> writes) {
        for (Write write : writes) {
            byte[] value = write.value();
            if (value == null) {
                table(write.table()).remove(write.key());
            } else {
                table(write.table()).put(shared(write.key()), shared(value));
            }
        }
    }

    @Override
    public Optional<byte[]> get(String table, byte[] key) {
        return Optional.ofNullable(table(table).get(key));
    }

    @Override
    public List<Write> after(String table, byte[] afterKey, int limit) {
        List<Write> page = new ArrayList<>();
        for (Map.Entry<byte[], byte[]> row :
                table(table).tailMap(afterKey, false).entrySet()) {
            if (page.size() == limit) {
                break;
            }
            page.add(Write.put(table, row.getKey(), row.getValue()));
        }
        return page;
    }

    /** All rows of these tables, each table in the order of its keys. */
    public List<Write> rows(List<String> names) {
        return names.stream()
                .flatMap(name ->
                        table(name).entrySet().stream().map(row -> Write.put(name, row.getKey(), row.getValue())))
                .toList();
    }

    /** All rows of all tables: a backup. */
    public List<Write> rows() {
        return rows(tables.keySet().stream().sorted().toList());
    }

    /** Puts a backup in the place of all that it holds. */
    public void restore(List<Write> rows) {
        tables.clear();
        write(rows);
    }

    /** Most rows are on every node's disk. */
    private static byte[] shared(byte[] bytes) {
        return SharedValues.of(bytes, Function.identity());
    }

    private NavigableMap<byte[], byte[]> table(String name) {
        return tables.computeIfAbsent(name, absent -> new TreeMap<>(Arrays::compareUnsigned));
    }
}
