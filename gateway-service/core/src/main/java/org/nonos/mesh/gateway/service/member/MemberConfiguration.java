package org.nonos.mesh.gateway.service.member;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.member.AboutExchange;
import org.nonos.mesh.gateway.member.InvitationTable;
import org.nonos.mesh.gateway.service.attach.Attachments;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.link.LinkFanout;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.gateway.service.realm.RealmConfiguration;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.health.ServiceResources;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.identity.NodeId;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Mono;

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
            Attachments gatewayAttachments,
            LayerCalls calls,
            BanStore gatewayBans,
            LocalChannels channels,
            MeterRegistry registry) {
        MemberService service = new MemberService(new MemberService.Parts(
                gatewayLinks,
                new MemberGrounds(
                        gatewayLinks.self(), gatewayRealm, gatewayPeerNames, new InvitationTable(), gatewayBans),
                gatewayPeerNames,
                gatewayIdentity.folder().path(),
                new AboutExchange<>(mesh.cycles().lengthMillis() / 1_000, ServiceResources.version()),
                channels.clock(),
                new MemberMetrics(registry),
                retired -> gatewayAttachments.retired(retired, gatewayLinks),
                differingPeers(calls)));
        if (!RealmConfiguration.isGuest(settings)) {
            service.start();
            gatewayLinkFanout.add(service);
        }
        return service;
    }

    /** A node whose own state layer is down blames no member. */
    private static Mono<Set<NodeId>> differingPeers(LayerCalls calls) {
        return Mono.defer(() -> calls.state(StateGrpc.StateStub::roots, Empty.getDefaultInstance(), LayerCalls.QUICK))
                .map(roots -> roots.getPeersList().stream()
                        .filter(peer -> !peer.getAgrees())
                        .map(peer -> NodeId.of(peer.getNodeId().toByteArray()))
                        .collect(Collectors.toSet()))
                .onErrorReturn(Set.of());
    }
}
