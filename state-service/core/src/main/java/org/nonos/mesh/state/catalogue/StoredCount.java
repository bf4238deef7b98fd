package org.nonos.mesh.state.catalogue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.nonos.mesh.protocol.core.Write;

/** A number that is stored together with the rows that it counts, so that a start need not count them. */
final class StoredCount {

    private final RowTables rows;
    private final byte[] key;
    private int value;

    StoredCount(RowTables rows, String name) {
        this.rows = rows;
        this.key = name.getBytes(StandardCharsets.US_ASCII);
        this.value = read(rows, CatalogueTables.COUNT, key);
    }

    int get() {
        return value;
    }

    void add(int more) {
        if (more != 0) {
            value += more;
            write(rows, CatalogueTables.COUNT, key, value);
        }
    }

    static int read(RowTables rows, String table, byte[] key) {
        return rows.get(table, key)
                .map(count ->
                        ByteBuffer.wrap(Arrays.copyOf(count, Integer.BYTES)).getInt())
                .orElse(0);
    }

    /** Zero has no row. */
    static void write(RowTables rows, String table, byte[] key, int count) {
        rows.write(new Write(
                table,
                key,
                count > 0 ? ByteBuffer.allocate(Integer.BYTES).putInt(count).array() : null));
    }
}
