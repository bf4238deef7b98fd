package org.nonos.mesh.zone;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.discovery.InvitationText;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What people pass on: {@code mesh:ADDRESS/PATH?min=EPOCH.REVISION&at=NODE&invite=INVITATION}.
 *
 * @param path of a {@link ZoneEntry}; empty for the whole zone
 * @param min the lowest version that the reader accepts
 * @param mirrors up to 8 nodes to ask besides the directories
 * @param invitation as {@link Invitation#uri} writes it
 */
public record ZoneLink(
        ZoneAddress address, String path, ZoneVersion min, List<NodeId> mirrors, Optional<String> invitation) {

    public ZoneLink {
        mirrors = HeadSettings.checkedMirrors(mirrors);
        if (!path.isEmpty() && !ZonePaths.isValid(path)) {
            throw new IllegalArgumentException(ZonePaths.RULE);
        }
        if (!invitation.flatMap(uri -> InvitationText.find(uri).asOptional()).equals(invitation)) {
            throw new IllegalArgumentException("the invitation is not in the form that a node writes");
        }
    }

    /** A link to the whole zone, without parameters. */
    public static ZoneLink to(ZoneAddress address) {
        return new ZoneLink(address, "", ZoneVersion.FIRST, List.of(), Optional.empty());
    }

    /**
     * Finds the link in a text that was typed, or pasted from mail or chat. An invitation's signatures are verified.
     * Refusals name cause and remedy, and never repeat the text.
     */
    public static Decoded<ZoneLink> parse(String pasted) {
        return PastedLink.find(pasted);
    }

    public ZoneLink withPath(String other) {
        return new ZoneLink(address, other, min, mirrors, invitation);
    }

    /** The link as ASCII text, read secret included. */
    public String secretText() {
        return LinkSyntax.format(this);
    }

    @Override
    public String toString() {
        return "ZoneLink[]";
    }
}
