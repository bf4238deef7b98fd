package org.nonos.mesh.state.service.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.state.catalogue.CatalogueTables;

class DropRecordChecksumsTest {

    /** The key and the value together are "123456789", whose CRC-32C is e3069283. */
    private static final byte[] KEY = HexFormat.of().parseHex("31323334");

    private static final byte[] VALUE = HexFormat.of().parseHex("3536373839");
    private static final byte[] INTACT = HexFormat.of().parseHex("3536373839e3069283");
    private static final byte[] DAMAGED = HexFormat.of().parseHex("3536373838e3069283");

    @TempDir
    Path folder;

    /** Runs the step twice, because it must be repeatable. */
    private Store migrated(Write... rows) {
        Store store = SqliteStore.open(folder.resolve("state.db"));
        store.commit(List.of(rows));
        new DropRecordChecksums().apply(store);
        new DropRecordChecksums().apply(store);
        return store;
    }

    @Test
    void intactRecordsLoseTheirChecksumAndNeedNoNewIndexes() {
        try (Store store = migrated(
                Write.put("manifests", KEY, INTACT),
                Write.put("receipts", KEY, INTACT),
                Write.put("holders", KEY, INTACT))) {
            for (String table : CatalogueTables.RECORDS) {
                assertThat(store.get(table, KEY)).as(table).contains(VALUE);
            }
            assertThat(store.get("manifests", KEY)).isEmpty();
            assertThat(store.page(CatalogueTables.REBUILD, new byte[0], 1)).isEmpty();
        }
    }

    @Test
    void aDamagedRecordIsLeftOutAndTheIndexesAreRebuilt() {
        try (Store store = migrated(Write.put("manifests", KEY, DAMAGED))) {
            assertThat(store.get(CatalogueTables.MANIFESTS, KEY)).isEmpty();
            assertThat(store.page(CatalogueTables.REBUILD, new byte[0], 1)).hasSize(1);
        }
    }
}
