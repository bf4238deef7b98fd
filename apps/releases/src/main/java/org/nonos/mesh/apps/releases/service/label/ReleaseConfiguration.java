package org.nonos.mesh.apps.releases.service.label;

import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.node.RolloutOutcomes;
import org.nonos.mesh.apps.sharing.service.zone.ZoneConfiguration;
import org.nonos.mesh.apps.sharing.service.zone.ZoneThreads;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.kit.boot.MeteredDefaults;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Wires the publisher's side of releases: moving labels, their history, and how their rollouts have fared. */
@GatewayFeature
public class ReleaseConfiguration {

    @Bean
    ReleaseService gatewayZoneReleases(
            ZoneContext context, NodeRoles roles, OwnerService owner, ZoneDisk disk, LayerCalls layers) {
        return ZoneConfiguration.fromDisk(() ->
                new ReleaseService(context, roles, owner, disk.keys(), new StateReleases(layers, context.self())));
    }

    @Bean
    RolloutOutcomes gatewayRolloutOutcomes(
            ZoneContext context, ReportService reports, ReleaseService releases, Environment environment) {
        return new RolloutOutcomes(context, reports, releases, MeteredDefaults.isMetered(environment));
    }

    @Bean
    ReleaseLifecycle gatewayReleaseLifecycle(ReleaseService releases, ReportService reports, ZoneThreads threads) {
        return new ReleaseLifecycle(releases, reports, threads);
    }
}
