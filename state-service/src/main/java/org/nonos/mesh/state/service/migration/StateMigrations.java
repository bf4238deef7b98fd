package org.nonos.mesh.state.service.migration;

import java.util.List;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.migration.Migration;

/** Lists the state layer's steps in order. */
public final class StateMigrations {

    public static final List<Migration<Store>> STEPS = List.of(new UnindexReceipts(), new DropRecordChecksums());

    private StateMigrations() {}
}
