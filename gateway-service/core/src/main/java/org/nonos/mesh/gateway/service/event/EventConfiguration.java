package org.nonos.mesh.gateway.service.event;

import java.security.SecureRandom;
import java.util.List;
import org.nonos.mesh.gateway.event.EventCore;
import org.nonos.mesh.gateway.event.EventInput;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.service.event.migration.StoreEventFiles;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.key.RestoreMark;
import org.nonos.mesh.gateway.service.link.LinkFanout;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.migration.GatewayMigrations;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.RoutingClient;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.routing.StorersView;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Wires the journal and the operator events. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(EventProperties.class)
public class EventConfiguration {

    @Bean
    GatewayMigrations gatewayEventMigrations() {
        return new GatewayMigrations(List.of(new StoreEventFiles()));
    }

    @Bean
    EventLoop gatewayEventLoop(
            EventProperties properties,
            IdentityCustody gatewayIdentity,
            RestoreMark gatewayRestoreMark,
            HybridIdentity gatewayHybridIdentity,
            Links gatewayLinks,
            LinkFanout gatewayLinkFanout,
            EventCore.Surroundings gatewayEventSurroundings,
            LocalChannels channels,
            Refusals gatewayRefusals,
            Findings gatewayFindings,
            SecureRandom gatewayRandom) {
        EventLoop loop = new EventLoop(
                new EventLoop.Parts(
                        gatewayIdentity.folder().store(EventProperties.STORE_FILE),
                        properties.toLimits(),
                        gatewayHybridIdentity,
                        gatewayLinks,
                        gatewayEventSurroundings,
                        new GossipClient(channels),
                        channels.clock(),
                        gatewayRefusals,
                        gatewayFindings,
                        EventLoop.ANSWER_MILLIS),
                gatewayRandom);
        if (gatewayRestoreMark.isSet()) {
            loop.journal().restored();
        }
        gatewayLinkFanout.add(loop);
        return loop.start();
    }

    @Bean
    OperatorEventService gatewayOperatorEvents(
            EventLoop gatewayEventLoop, HybridIdentity gatewayHybridIdentity, LocalChannels channels) {
        return new OperatorEventService(gatewayEventLoop, gatewayHybridIdentity, channels.clock());
    }

    @Bean
    EventBus gatewayEvents(
            EventLoop gatewayEventLoop, OperatorEventService gatewayOperatorEvents, LocalChannels channels) {
        return new EventBus(gatewayEventLoop, gatewayOperatorEvents, channels.clock());
    }

    @Bean
    StateEventReader gatewayStateEvents(LocalChannels channels, EventBus gatewayEvents) {
        return new StateEventReader(channels, gatewayEvents);
    }

    @Bean
    Watch<StorersView> gatewayEstablishedWatch(EventLoop gatewayEventLoop, LocalChannels channels) {
        return new RoutingClient(channels)
                .storers(it -> gatewayEventLoop.tellSurely(new EventInput.Established(it.established())));
    }

    @Bean
    Watch<GossipItem> gatewayOperatorEventWatch(EventLoop gatewayEventLoop, LocalChannels channels) {
        return new GossipClient(channels).subscribe(GossipKind.deliveredTo(Layer.GATEWAY), (kind, item) -> {
            if (kind == GossipKind.OPERATOR_EVENT) {
                gatewayEventLoop.offer(new EventInput.Gossiped(item.getPayload().toByteArray()));
            }
        });
    }
}
