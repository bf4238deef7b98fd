package org.nonos.mesh.gateway.service.web.mesh;

import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.peer.InvitationJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.gateway.service.member.MemberService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

@ApiEndpoint(summary = "Creates an invitation to this mesh.")
final class MakeInvitation {

    private final LayerCalls layers;
    private final InvitationFilter invitations;
    private final MemberService members;

    MakeInvitation(LayerCalls layers, InvitationFilter invitations, MemberService members) {
        this.members = members;
        this.invitations = invitations;
        this.layers = layers;
    }

    @PostMapping("/invitations")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<InvitationJson> invite() {
        return layers.discovery(DiscoveryGrpc.DiscoveryStub::invite, Empty.getDefaultInstance(), LayerCalls.LONG)
                .publishOn(Schedulers.boundedElastic())
                .map(invitation -> invitations.inviting(invitation.getUri()))
                .doOnNext(members::issued)
                .map(uri -> new InvitationJson(uri, warning(uri), MakeQrCode.encode(uri)));
    }

    private static @Nullable String warning(String uri) {
        return Invitation.parse(uri)
                .asOptional()
                .map(Invitation::endpoints)
                .filter(all -> all.stream().allMatch(Endpoint::isLocal))
                .map(all -> "This invitation works only within this network: it names "
                        + all.stream().map(Endpoint::text).collect(Collectors.joining(", "))
                        + ". Run mesh doctor to learn how to make this node reachable from outside.")
                .orElse(null);
    }
}
