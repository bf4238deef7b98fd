package org.nonos.mesh.apps.releases.service.follow;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import org.nonos.mesh.apps.releases.follow.FolderTable;
import org.nonos.mesh.apps.releases.follow.FollowReporter;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.node.RolloutOutcomes;
import org.nonos.mesh.apps.releases.signal.FreshReports;
import org.nonos.mesh.apps.releases.signal.SignalSender;
import org.nonos.mesh.apps.sharing.service.zone.ZoneConfiguration;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.kit.boot.MeteredDefaults;
import org.nonos.mesh.platform.HostName;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Wires the reports of followers. */
@GatewayFeature
@EnableConfigurationProperties(MetricNameProperties.class)
public class ReportConfiguration {
    /** The registry is made before the identity, so the filter asks for that only when it needs it. */
    @Bean
    MeterFilter gatewayMetricPseudonyms(MetricNameProperties properties, ObjectProvider<IdentityCustody> identity) {
        return properties.metricsShowNames()
                ? new MeterFilter() {}
                : new MetricPseudonyms(() -> identity.getObject().key().deriveSecret("metric-name"));
    }

    @Bean
    ReportService gatewayReports(
            ZoneContext context,
            ZoneNetwork network,
            NodeRoles roles,
            ZoneDisk disk,
            RealmService realm,
            Environment environment) {
        ReportService reports = ZoneConfiguration.fromDisk(() ->
                ReportService.open(context, network, roles, disk.storage(), MeteredDefaults.isMetered(environment)));
        reports.reader().accepted().askWhetherMeshIsOpen(() -> !realm.isClosed());
        return reports;
    }

    @Bean
    FreshReports gatewayFreshReports(SignalSender sender) {
        return new FreshReports(sender);
    }

    @Bean
    RolloutMetrics gatewayRolloutMetrics(
            RolloutOutcomes outcomes,
            ReleaseService releases,
            FollowTable follows,
            MeterRegistry registry,
            ZoneContext context) {
        return new RolloutMetrics(outcomes, releases, follows::isDormant, registry, context.wallClock());
    }

    @Bean
    ReportLifecycle gatewayReportLifecycle(
            ZoneContext context, ReportService reports, FollowTable follows, FolderTable folders, NodeCapsules host) {
        return new ReportLifecycle(follows, folders, new FollowReporter(context, reports, HostName::get, host::log));
    }
}
