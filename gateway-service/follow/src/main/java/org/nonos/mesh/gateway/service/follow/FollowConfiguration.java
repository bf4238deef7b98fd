package org.nonos.mesh.gateway.service.follow;

import io.micrometer.core.instrument.MeterRegistry;
import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.gateway.follow.ZoneLabels;
import org.nonos.mesh.gateway.service.event.EventBus;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.gateway.service.runtime.CapsuleClient;
import org.nonos.mesh.gateway.service.runtime.FollowedSites;
import org.nonos.mesh.gateway.service.runtime.RunningTree;
import org.nonos.mesh.gateway.service.zone.disk.ZoneDisk;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.nonos.mesh.kit.boot.MeteredDefaults;
import org.nonos.mesh.kit.health.OperatorError;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Wires the following of labels. */
@GatewayFeature
@EnableConfigurationProperties(FollowProperties.class)
public class FollowConfiguration {

    @Bean
    NodeCapsules gatewayFollowedCapsules(
            CapsuleClient capsules, FollowedSites sites, RequirementGuard guard, RunningTree running) {
        return new NodeCapsules(capsules, sites, guard, running);
    }

    @Bean
    FollowTable gatewayFollows(
            ZoneContext context,
            NodeRoles roles,
            NodeCapsules capsules,
            ZoneDisk disk,
            FollowProperties properties,
            Environment environment) {
        try {
            return new FollowTable(
                    context,
                    new ZoneLabels(roles),
                    capsules,
                    disk.keys(),
                    properties.specs(),
                    MeteredDefaults.isMetered(environment));
        } catch (ZoneFailure e) {
            throw new OperatorError("data-folder-unusable", e.sentence(), e);
        }
    }

    @Bean
    FollowMetrics gatewayFollowMetrics(FollowTable follows, MeterRegistry registry) {
        return new FollowMetrics(follows, registry);
    }

    @Bean
    FollowFindings gatewayFollowFindings(FollowTable follows) {
        return new FollowFindings(follows);
    }

    @Bean
    FollowLifecycle gatewayFollowLifecycle(FollowTable follows, EventBus events) {
        return new FollowLifecycle(follows, events);
    }
}
