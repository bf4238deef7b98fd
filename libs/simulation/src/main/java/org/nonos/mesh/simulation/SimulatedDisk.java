package org.nonos.mesh.simulation;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Write;

/** What one layer of a node has synced. It outlives the node's process. */
public final class SimulatedDisk {

    private final Map<String, Map<Key, byte[]>> tables = new HashMap<>();
    private final long syncMicros;

    private record Key(byte[] bytes) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && Arrays.equals(bytes, key.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }
    }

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
                table(write.table()).remove(new Key(write.key()));
            } else {
                table(write.table()).put(new Key(write.key()), value);
            }
        }
    }

    public Optional<byte[]> read(String table, byte[] key) {
        return Optional.ofNullable(table(table).get(new Key(key)));
    }

    /** All rows of these tables, each table in the order of its keys. */
    public List<Write> rows(List<String> names) {
        return names.stream()
                .flatMap(name -> table(name).entrySet().stream()
                        .map(row -> Write.put(name, row.getKey().bytes(), row.getValue()))
                        .sorted(Comparator.comparing(Write::key, Arrays::compareUnsigned)))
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

    private Map<Key, byte[]> table(String name) {
        return tables.computeIfAbsent(name, absent -> new HashMap<>());
    }
}
