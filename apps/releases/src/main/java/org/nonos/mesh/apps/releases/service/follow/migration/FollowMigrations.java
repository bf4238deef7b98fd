package org.nonos.mesh.apps.releases.service.follow.migration;

import java.util.List;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.service.follow.NodeCapsules;
import org.nonos.mesh.apps.sharing.service.zone.migration.KeyTables;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.gateway.service.migration.GatewayMigrations;
import org.springframework.context.annotation.Bean;

/** Lists the steps of follows, reports and label histories in order. */
@GatewayFeature
public class FollowMigrations {

    public static final GatewayMigrations STEPS = new GatewayMigrations(List.of(
            new ConvertFollowRows(), new CompleteLabelHistories(), new CompleteReportRows(), new StoreBorrowedLinks()));

    @Bean
    GatewayMigrations gatewayFollowMigrations() {
        return STEPS;
    }

    @Bean
    OldPins gatewayOldPins(IdentityCustody identity, ZoneContext context, FollowTable follows, NodeCapsules capsules) {
        OldPins pins = new OldPins(
                new KeyTables(new GatewayData(identity.folder().path(), identity::key)).openConcealed("follow-pins"),
                follows::haveClaimed,
                capsules::unpin);
        if (!follows.isDormant()) {
            pins.removeSoon(context.executor());
        }
        return pins;
    }
}
