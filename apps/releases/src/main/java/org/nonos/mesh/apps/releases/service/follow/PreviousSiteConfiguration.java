package org.nonos.mesh.apps.releases.service.follow;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.apps.hosting.service.runtime.AdjacentSites;
import org.nonos.mesh.apps.hosting.service.runtime.CapsuleSites;
import org.nonos.mesh.apps.hosting.service.site.Site;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.follow.LaterVersions;
import org.nonos.mesh.apps.releases.follow.PreviousVersions;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Lets the web servers of this node find the previous and the later versions of a followed site. */
@GatewayFeature
@EnableConfigurationProperties(PreviousSiteProperties.class)
public class PreviousSiteConfiguration {

    @Bean
    AdjacentSites gatewayAdjacentSites(
            FollowTable follows, NodeCapsules capsules, CapsuleSites sites, PreviousSiteProperties properties) {
        PreviousVersions versions = new PreviousVersions(follows, capsules, properties.previousAssets());
        LaterVersions later =
                new LaterVersions(follows, millis -> Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(millis)));
        return new AdjacentSites() {
            @Override
            public Optional<Site> before(String follow, Bytes32 capsule) {
                return versions.before(follow, capsule).flatMap(sites::viewIfSite);
            }

            @Override
            public Supplier<Optional<Site>> after(String follow, Bytes32 capsule) {
                Supplier<Optional<Bytes32>> search = later.after(follow, capsule);
                return () -> properties.previousAssets().isPositive()
                        ? search.get().flatMap(this::viewIfServable)
                        : Optional.empty();
            }

            // A broken release must not turn a missing file of the running one into a server's error.
            private Optional<Site> viewIfServable(Bytes32 capsule) {
                try {
                    return sites.viewIfSite(capsule);
                } catch (CallFailure _) {
                    return Optional.empty();
                }
            }
        };
    }
}
