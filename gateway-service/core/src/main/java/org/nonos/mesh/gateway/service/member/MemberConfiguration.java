package org.nonos.mesh.gateway.service.member;

import io.micrometer.core.instrument.MeterRegistry;
import org.nonos.mesh.gateway.member.AboutExchange;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.key.PinStore;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.link.LinkFanout;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.gateway.service.realm.RealmConfiguration;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.health.ServiceResources;
import org.nonos.mesh.kit.local.LocalChannels;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Wires the list of members. */
@GatewayFeature
public class MemberConfiguration {

    @Bean
    MemberService gatewayMembers(
            MeshProperties mesh,
            Environment settings,
            Links gatewayLinks,
            LinkFanout gatewayLinkFanout,
            IdentityCustody gatewayIdentity,
            RealmService gatewayRealm,
            PeerNames gatewayPeerNames,
            PinStore gatewayPins,
            BanStore gatewayBans,
            LocalChannels channels,
            MeterRegistry registry) {
        MemberService service = new MemberService(new MemberService.Parts(
                gatewayLinks,
                new MemberGrounds(
                        gatewayLinks.self(), gatewayRealm, gatewayPeerNames, gatewayPins.table(), gatewayBans),
                gatewayPeerNames,
                gatewayIdentity.folder().path().resolve("members"),
                new AboutExchange<>(mesh.cycles().lengthMillis() / 1_000, ServiceResources.version()),
                channels.clock(),
                new MemberMetrics(registry)));
        if (!RealmConfiguration.isGuest(settings)) {
            service.start();
            gatewayLinkFanout.add(service);
        }
        return service;
    }
}
