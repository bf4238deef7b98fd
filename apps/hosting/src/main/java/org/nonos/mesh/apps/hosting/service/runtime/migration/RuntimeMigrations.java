package org.nonos.mesh.apps.hosting.service.runtime.migration;

import java.util.List;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.migration.GatewayMigrations;
import org.springframework.context.annotation.Bean;

/** Lists the steps of hosted capsules in order. */
@GatewayFeature
public class RuntimeMigrations {

    public static final GatewayMigrations STEPS = new GatewayMigrations(List.of(new DateHostedCapsules()));

    @Bean
    GatewayMigrations gatewayRuntimeMigrations() {
        return STEPS;
    }
}
