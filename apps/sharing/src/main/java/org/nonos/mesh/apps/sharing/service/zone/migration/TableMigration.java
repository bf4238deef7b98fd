package org.nonos.mesh.apps.sharing.service.zone.migration;

import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.platform.migration.Migration;

/** A step that converts rows in {@code zone-keys}. */
public interface TableMigration extends Migration<GatewayData> {

    void convert(KeyTables tables);

    @Override
    default void apply(GatewayData data) {
        try {
            convert(new KeyTables(data));
        } catch (ZoneFailure e) {
            throw new OperatorError("data-folder-unusable", e.sentence(), e);
        }
    }
}
