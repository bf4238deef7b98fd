package org.nonos.mesh.gateway.service.migration;

import java.util.Comparator;
import java.util.List;
import org.nonos.mesh.platform.migration.Migration;

/** The steps that the core or one feature needs. Such a bean must not depend on the identity, because that waits for the steps. */
public record GatewayMigrations(List<Migration<GatewayData>> steps) {

    /** Merges the lists of all owners, because they share one folder and so one format. */
    public static List<Migration<GatewayData>> inOrder(List<GatewayMigrations> owners) {
        return owners.stream()
                .flatMap(it -> it.steps().stream())
                .sorted(Comparator.comparingInt(Migration::format))
                .toList();
    }
}
