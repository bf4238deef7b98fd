package org.nonos.mesh.state.service.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.state.catalogue.CatalogueTables;
import org.nonos.mesh.state.catalogue.Tables;

class IndexRepairTest {

    private static final byte[] KEY = {1};
    private static final Write INDEX_ROW = Write.put(CatalogueTables.INDEXES.getFirst(), KEY, KEY);

    @Test
    void theIndexesAreDeletedOnceAfterEachDamage(@TempDir Path folder) {
        Optional<Store.Damage> damage = Optional.of(new Store.Damage(1, folder, ""));
        try (Store store = SqliteStore.open(folder.resolve("state.db"))) {
            store.commit(List.of(INDEX_ROW, Write.put(CatalogueTables.RECEIPTS, KEY, new byte[9])));

            assertThat(repairs(damage, store)).isTrue();
            assertThat(store.get(Tables.RECEIPT, KEY)).contains(new byte[9]);
            assertThat(store.get(INDEX_ROW.table(), KEY)).isEmpty();

            store.commit(List.of(INDEX_ROW));
            assertThat(repairs(damage, store)).isFalse();
            assertThat(store.get(INDEX_ROW.table(), KEY)).isPresent();

            store.commit(List.of(CatalogueTables.rebuildWanted()));
            assertThat(repairs(Optional.empty(), store)).isTrue();
            assertThat(store.get(INDEX_ROW.table(), KEY)).isEmpty();
        }
    }

    private static boolean repairs(Optional<Store.Damage> damage, Store store) {
        AtomicBoolean told = new AtomicBoolean();
        IndexRepair.ifNeeded(damage, store, () -> told.set(true));
        return told.get();
    }
}
