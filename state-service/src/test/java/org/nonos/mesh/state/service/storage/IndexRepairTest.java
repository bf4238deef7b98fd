package org.nonos.mesh.state.service.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.state.catalogue.Tables;

class IndexRepairTest {

    @Test
    void afterEachDamageThePendingReceiptsAreIndexedAnewOnce(@TempDir Path folder) {
        byte[] id = {1};
        List<Write> pending = List.of(
                Write.put(Tables.PENDING, id, new byte[] {2}), Write.put(Tables.PENDING_INDEXES.getFirst(), id, id));
        try (Store store = SqliteStore.open(folder.resolve("state.db"))) {
            store.commit(pending);
            IndexRepair.after(new Store.Damage(1, folder), store);
            assertThat(store.get(Tables.RECEIPT, id)).contains(new byte[] {2});
            assertThat(pending).allMatch(row -> store.get(row.table(), id).isEmpty());

            store.commit(pending);
            IndexRepair.after(new Store.Damage(1, folder), store);
            assertThat(pending).allMatch(row -> store.get(row.table(), id).isPresent());
        }
    }
}
