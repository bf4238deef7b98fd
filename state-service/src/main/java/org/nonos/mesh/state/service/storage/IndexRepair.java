package org.nonos.mesh.state.service.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.state.catalogue.Tables;

/**
 * After a store was mended, the indexes of its pending receipts may no longer fit them. They are deleted, and the receipts
 * go where earlier formats had them, from where the core indexes them anew. A repair that is cut short begins again.
 */
final class IndexRepair {

    /** When a damage was found, i64 → nothing. */
    private static final String REPAIRED = "repaired";

    private static final int BATCH_ROWS = 4_096;

    private IndexRepair() {}

    static void after(Store.Damage damage, Store records) {
        byte[] found = new ByteWriter(Long.BYTES).i64(damage.foundAtMillis()).toArray();
        if (records.get(REPAIRED, found).isEmpty()) {
            Tables.PENDING_INDEXES.forEach(table -> empty(records, table, _ -> List.of()));
            empty(records, Tables.PENDING, row -> List.of(Write.put(Tables.RECEIPT, row.key(), row.value())));
            records.commit(List.of(Write.put(REPAIRED, found, new byte[0])));
        }
    }

    private static void empty(Store records, String table, Function<Store.Entry, List<Write>> instead) {
        List<Store.Entry> page;
        do {
            page = records.page(table, new byte[0], BATCH_ROWS);
            List<Write> writes = new ArrayList<>();
            for (Store.Entry row : page) {
                writes.add(Write.delete(table, row.key()));
                writes.addAll(instead.apply(row));
            }
            records.commit(writes);
        } while (page.size() == BATCH_ROWS);
    }
}
