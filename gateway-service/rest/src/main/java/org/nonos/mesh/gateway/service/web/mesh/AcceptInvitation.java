package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import java.util.Objects;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.peer.InvitationJson;
import org.nonos.mesh.admin.peer.InvitedJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.gateway.service.member.MemberService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.Invitation;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.protocol.discovery.InvitationText;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Joins the mesh of the node that made the invitation.")
final class AcceptInvitation {

    // Mails and pages with an invitation in them are read too.
    private static final int MAX_INVITATION_CHARS = InvitationText.MAX_CHARS;

    private final LayerCalls layers;
    private final InvitationFilter invitations;
    private final MemberService members;

    AcceptInvitation(LayerCalls layers, InvitationFilter invitations, MemberService members) {
        this.members = members;
        this.invitations = invitations;
        this.layers = layers;
    }

    @PostMapping("/invitations/accept")
    Mono<InvitedJson> accept(@RequestBody InvitationJson invitation) {
        String uri = Objects.requireNonNullElse(invitation.uri(), "").strip();
        if (uri.isEmpty() || uri.length() > MAX_INVITATION_CHARS) {
            throw CallFailure.badRequest(ErrorCodes.BAD_INVITATION, "Give the invitation as {\"uri\": \"...\"}.");
        }
        Mono<NodeRecordView> taken = layers.discovery(
                DiscoveryGrpc.DiscoveryStub::acceptInvitation,
                Invitation.newBuilder().setUri(uri).build(),
                LayerCalls.LONG);
        return Blocking.call(() -> {
                    NodeRecordView inviter = invitations.accepting(
                            uri, () -> taken.blockOptional().orElseThrow());
                    members.accepted(uri);
                    return inviter;
                })
                .map(record -> new InvitedJson(
                        Params.onion(record.getNodeId()),
                        List.copyOf(record.getEndpointsList()),
                        "peers/" + Params.onion(record.getNodeId()) + "/link"));
    }
}
