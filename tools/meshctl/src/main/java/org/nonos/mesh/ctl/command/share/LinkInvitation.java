package org.nonos.mesh.ctl.command.share;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.admin.peer.InvitationJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneLink;

/** An invitation to this node as part of a link, for a reader who is in no mesh. */
final class LinkInvitation {

    private static final int MAX_MIRRORS = 8;

    private final InvitationJson invitation;
    private final String uri;

    LinkInvitation(NodeClient client) {
        this.invitation = client.send(PeerApi.invite());
        this.uri = Objects.requireNonNull(invitation.uri());
    }

    String addTo(ZoneJson zone) {
        ZoneLink link = ZoneLink.parse(zone.link()).asOptional().orElseThrow();
        List<NodeId> mirrors = Stream.concat(
                        link.mirrors().stream(),
                        zone.mirrors().stream().flatMap(mirror -> NodeId.parse(mirror).asOptional().stream()))
                .distinct()
                .limit(MAX_MIRRORS)
                .toList();
        return new ZoneLink(link.address(), link.path(), link.min(), mirrors, Optional.of(uri)).secretText();
    }

    void explain(ZoneJson zone, PrintStream out) {
        Invitation signed = Invitation.parse(uri).asOptional().orElseThrow();
        out.println("the invitation reveals this node's id and network addresses "
                + signed.record().facts().endpoints() + " to whoever sees the link, and so who shared it");
        out.println(
                "a newcomer can join only while this node runs, and until " + ZoneText.time(signed.expiresAtMillis()));
        if (zone.expiresAtMillis() - signed.expiresAtMillis()
                > Duration.ofHours(1).toMillis()) {
            out.println("after that, mesh zone show " + Objects.requireNonNullElse(zone.name(), "LINK")
                    + " --invite prints the link with a new invitation");
        }
        out.println("in a shell, put the link in quotes: mesh get 'LINK'");
        if (invitation.warning() != null) {
            out.println("warning: " + invitation.warning());
        }
    }
}
