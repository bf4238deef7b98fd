package org.nonos.mesh.apps.hosting.service.browser;

import java.util.Optional;
import java.util.function.IntFunction;
import org.nonos.mesh.apps.hosting.service.runtime.AdjacentSites;
import org.nonos.mesh.apps.hosting.service.runtime.CapsuleSites;
import org.nonos.mesh.apps.hosting.service.site.SiteServer;
import org.nonos.mesh.apps.sharing.service.zone.FollowedLabels;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.socks.SocksServer;
import org.nonos.mesh.kit.local.LocalChannels;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Wires names for browsers and for the SOCKS port. */
@GatewayFeature
@EnableConfigurationProperties(BrowserProperties.class)
public class BrowserConfiguration {

    @Bean
    LocalWebServer gatewayLocalWebServer(
            BrowserProperties properties,
            SiteServer server,
            NodeRoles roles,
            ZoneDisk disk,
            CapsuleSites capsules,
            IdentityCustody identity,
            LocalChannels channels,
            ObjectProvider<SocksServer> socks,
            ObjectProvider<FollowedLabels> follows,
            ObjectProvider<AdjacentSites> previous) {
        IntFunction<SiteRouter> routers = socksPort -> {
            ZoneSites zones = new ZoneSites(roles, channels.clock());
            SiteNames names = new SiteNames(zones, follows.getIfAvailable(() -> (_, _) -> Optional.empty()));
            AliasTable aliases =
                    new AliasTable(disk.records(), identity.key().deriveSecret("site-alias"), channels.clock());
            return new SiteRouter(
                    names,
                    aliases,
                    zones,
                    capsules::view,
                    previous.getIfAvailable(() -> AdjacentSites.NONE),
                    new ServiceProxy(socksPort));
        };
        return new LocalWebServer(
                server, routers, () -> socks.getObject().port(), new Callers(properties.socksNamesForAll()));
    }
}
