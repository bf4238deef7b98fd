package org.nonos.mesh.gateway.service.radio;

import java.security.SecureRandom;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.LocalChannels;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Wires the radio station. Without ports it has no thread, and serves files alone. */
@GatewayFeature
@EnableConfigurationProperties(RadioProperties.class)
public class RadioConfiguration {

    @Bean
    CargoClient gatewayCargo(LayerCalls layers, InvitationFilter invitations) {
        return new CargoClient(layers, invitations);
    }

    @Bean
    RadioService gatewayRadio(
            RadioProperties properties,
            MeshProperties mesh,
            RealmService gatewayRealm,
            IdentityCustody gatewayIdentity,
            CargoClient gatewayCargo,
            Links gatewayLinks,
            LocalChannels channels,
            SecureRandom gatewayRandom,
            Refusals gatewayRefusals) {
        return new RadioService(
                properties,
                mesh.meshRealm(),
                gatewayRealm,
                gatewayIdentity,
                gatewayCargo,
                gatewayLinks,
                channels.clock(),
                gatewayRandom,
                gatewayRefusals::count);
    }
}
