package org.nonos.mesh.state.service.storage;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.state.catalogue.CatalogueTables;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * After damage to the store, the indexes may no longer fit the records. This deletes the indexes, and moves the intact records into
 * {@link Tables#UNINDEXED}, from where the start verifies and indexes them again. A repair that is cut short begins again.
 */
final class IndexRepair {

    private static final Logger LOG = LoggerFactory.getLogger(IndexRepair.class);

    /** Lists the times at which repaired damage was found, i64. */
    private static final String REPAIRED = "repaired";

    private IndexRepair() {}

    /** Repairs the store if it was found damaged since the last repair. */
    static void ifNeeded(Optional<Store.Damage> damage, Store records, Runnable beforeTheEnd) {
        damage.map(it -> new ByteWriter(Long.BYTES).i64(it.foundAtMillis()).toArray())
                .filter(found -> records.get(REPAIRED, found).isEmpty())
                .ifPresent(found -> records.commit(
                        List.of(CatalogueTables.rebuildWanted(), Write.put(REPAIRED, found, new byte[0]))));
        if (records.page(CatalogueTables.REBUILD, new byte[0], 1).isEmpty()) {
            return;
        }
        LOG.warn("the state layer's store was damaged, so its indexes are being rebuilt");
        CatalogueTables.INDEXES.forEach(table -> records.drain(table, _ -> List.of()));
        for (String table : CatalogueTables.RECORDS) {
            records.drain(table, row -> CatalogueTables.unindexed(table, row.key(), row.value()));
        }
        beforeTheEnd.run();
        records.drain(CatalogueTables.REBUILD, _ -> List.of());
    }
}
