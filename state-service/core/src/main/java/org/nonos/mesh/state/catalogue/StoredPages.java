package org.nonos.mesh.state.catalogue;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.nonos.mesh.state.tree.KeyPages;
import org.nonos.mesh.state.tree.Prefix;

/** Keeps the pages of a tree in a table. A row's key is a slash, followed by the digits of the page's prefix. */
record StoredPages(RowTables rows, String table) implements KeyPages {

    @Override
    public byte[] read(Prefix place) {
        return rows.get(table, keyOf(place)).orElseGet(() -> new byte[0]);
    }

    @Override
    public void write(Prefix place, byte[] keys) {
        if (keys.length == 0) {
            rows.delete(table, keyOf(place));
        } else {
            rows.put(table, keyOf(place), keys);
        }
    }

    @Override
    public void forEach(BiConsumer<Prefix, byte[]> page) {
        rows.all(table)
                .forEach(row -> page.accept(
                        new Prefix(new String(row.key(), StandardCharsets.US_ASCII).substring(1)),
                        Objects.requireNonNull(row.value())));
    }

    private static byte[] keyOf(Prefix place) {
        return ("/" + place.digits()).getBytes(StandardCharsets.US_ASCII);
    }
}
