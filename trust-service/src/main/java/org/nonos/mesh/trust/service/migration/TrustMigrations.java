package org.nonos.mesh.trust.service.migration;

import java.util.List;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.platform.migration.Migration;

/** Lists the trust layer's steps in order. */
public final class TrustMigrations {

    public static final List<Migration<Store>> STEPS = List.of(new MoveRelayCounts(), new PadRings());

    private TrustMigrations() {}
}
