package org.nonos.mesh.apps.sharing.service.zone.migration;

import java.util.List;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.migration.GatewayMigrations;
import org.springframework.context.annotation.Bean;

/** Lists the steps of zones in order. */
@GatewayFeature
public class ZoneMigrations {

    public static final GatewayMigrations STEPS =
            new GatewayMigrations(List.of(new ConcealRowNames(), new DeletePlainCache(), new CompleteOwnedZones()));

    @Bean
    GatewayMigrations gatewayZoneMigrations() {
        return STEPS;
    }
}
