package org.nonos.mesh.gateway.service.follow;

import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.gateway.follow.PreviousVersions;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.runtime.CapsuleSites;
import org.nonos.mesh.gateway.service.runtime.PreviousSites;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Lets the web servers of this node find the previous version of a followed site. */
@GatewayFeature
@EnableConfigurationProperties(PreviousSiteProperties.class)
public class PreviousSiteConfiguration {

    @Bean
    PreviousSites gatewayPreviousSites(
            FollowTable follows, NodeCapsules capsules, CapsuleSites sites, PreviousSiteProperties properties) {
        PreviousVersions versions = new PreviousVersions(follows, capsules, properties.previousAssets());
        return (follow, capsule) -> versions.before(follow, capsule).flatMap(sites::viewIfSite);
    }
}
