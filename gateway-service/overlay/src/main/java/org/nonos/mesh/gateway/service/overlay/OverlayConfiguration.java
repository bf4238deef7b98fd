package org.nonos.mesh.gateway.service.overlay;

import java.security.SecureRandom;
import org.nonos.mesh.gateway.service.attach.Attachments;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.feature.HiddenMode;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.link.Links;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Wires overlay and bridges. Where the operator has asked for neither, they have no thread and no socket. */
@GatewayFeature
@EnableConfigurationProperties(OverlayProperties.class)
public class OverlayConfiguration {

    @Bean
    HiddenMode gatewayHiding(OverlayProperties properties, Environment settings) {
        return new Hiding(properties.only(), settings);
    }

    @Bean
    OverlayServices gatewayOverlayServices(IdentityCustody gatewayIdentity, ExposeHandler gatewayExposeHandler) {
        return new OverlayServices(gatewayIdentity, gatewayExposeHandler);
    }

    @Bean
    OverlayService gatewayOverlay(
            OverlayProperties properties,
            IdentityCustody gatewayIdentity,
            Links gatewayLinks,
            Attachments gatewayAttachments,
            OverlayServices gatewayOverlayServices,
            SecureRandom gatewayRandom) {
        OverlayService overlay = new OverlayService(
                properties,
                gatewayIdentity.key(),
                gatewayLinks,
                () -> gatewayAttachments.moved(gatewayLinks),
                gatewayOverlayServices,
                gatewayRandom);
        gatewayLinks.useDetours(overlay);
        return overlay;
    }

    @Bean
    BridgeService gatewayBridges(OverlayProperties properties, IdentityCustody gatewayIdentity, Links gatewayLinks) {
        BridgeService bridges = new BridgeService(
                properties, gatewayIdentity.key(), gatewayIdentity.folder().path(), gatewayLinks);
        gatewayLinks.useDetours(bridges);
        return bridges;
    }
}
