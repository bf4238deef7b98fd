package org.nonos.mesh.state.service.migration;

import java.util.List;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.state.catalogue.Tables;

/**
 * Release 0.6.0 kept pending receipts in a table of their own, with other indexes. They join the manifests, holder records and other
 * receipts of that release, which the start verifies and indexes.
 */
record UnindexReceipts() implements Migration<Store> {

    private static final List<String> INDEXES = List.of(
            "pending_ids",
            "pending_by_capsule",
            "pending_by_expiry",
            "pending_by_slot",
            "pending_count",
            "pending_by_count");

    @Override
    public int format() {
        return 19;
    }

    @Override
    public void apply(Store store) {
        INDEXES.forEach(table -> store.drain(table, _ -> List.of()));
        store.drain("pending", row -> List.of(Write.put(Tables.RECEIPT, row.key(), row.value())));
    }
}
