package org.nonos.mesh.gateway.service.follow;

import org.nonos.mesh.gateway.follow.FolderTable;
import org.nonos.mesh.gateway.follow.FollowReporter;
import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.nonos.mesh.gateway.zone.node.ReportService;
import org.nonos.mesh.platform.HostName;
import org.springframework.context.annotation.Bean;

/** Wires the reports of followers. */
@GatewayFeature
public class ReportConfiguration {
    @Bean
    ReportService gatewayReports(NodeRoles roles) {
        return new ReportService(roles);
    }

    @Bean
    ReportLifecycle gatewayReportLifecycle(
            ZoneContext context, NodeRoles roles, FollowTable follows, FolderTable folders, NodeCapsules host) {
        return new ReportLifecycle(follows, folders, new FollowReporter(context, roles, HostName::get, host::log));
    }
}
