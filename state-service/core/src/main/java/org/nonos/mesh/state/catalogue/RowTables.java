package org.nonos.mesh.state.catalogue;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Write;

/** Tables of rows that show every write at once. */
public interface RowTables {

    Optional<byte[]> get(String table, byte[] key);

    /** Returns the rows that follow a key, ascending. They are read as they are needed, so collect them before you change the table. */
    Stream<Write> after(String table, byte[] key);

    void write(Write write);

    default void put(String table, byte[] key, byte[] value) {
        write(Write.put(table, key, value));
    }

    /** Writes a row that consists of its key alone. */
    default void put(String table, byte[] key) {
        put(table, key, new byte[0]);
    }

    default void delete(String table, byte[] key) {
        write(Write.delete(table, key));
    }

    default Stream<Write> all(String table) {
        return after(table, new byte[0]);
    }

    /** Returns the rows whose keys begin with the prefix and are longer than it. */
    default Stream<Write> under(String table, byte[] prefix) {
        return under(table, prefix, prefix);
    }

    /** Returns those of {@link #under(String, byte[])} that follow a key. */
    default Stream<Write> under(String table, byte[] prefix, byte[] afterKey) {
        return after(table, afterKey)
                .takeWhile(row -> row.key().length > prefix.length
                        && Arrays.equals(row.key(), 0, prefix.length, prefix, 0, prefix.length));
    }
}
