package org.nonos.mesh.zone;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.InvitationText;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What people pass on: {@code mesh:ADDRESS+CONTACT/PATH//min=EPOCH.REVISION:at=NODE:invite=INVITATION}.
 *
 * @param path of a {@link ZoneEntry}; empty for the whole zone
 * @param min the lowest version that the reader accepts
 * @param mirrors up to 8 nodes to ask besides the directories
 * @param invitation as {@link Invitation#uri} writes it
 * @param contacts up to {@value #MAX_CONTACTS} nodes through which a stranger enters the zone's mesh
 */
public record ZoneLink(
        ZoneAddress address,
        String path,
        ZoneVersion min,
        List<NodeId> mirrors,
        Optional<String> invitation,
        List<Contact> contacts) {

    /** Bounds what a link can make its reader dial. */
    public static final int MAX_CONTACTS = 3;

    public ZoneLink {
        contacts = List.copyOf(contacts);
        if (contacts.size() > MAX_CONTACTS) {
            throw new IllegalArgumentException("a link has at most " + MAX_CONTACTS + " contacts");
        }
        mirrors = HeadSettings.checkedMirrors(mirrors);
        if (!path.isEmpty() && !ZonePaths.isValid(path)) {
            throw new IllegalArgumentException(ZonePaths.RULE);
        }
        if (!invitation.flatMap(uri -> InvitationText.find(uri).asOptional()).equals(invitation)) {
            throw new IllegalArgumentException("the invitation is not in the form that a node writes");
        }
    }

    /** Without contacts. */
    public ZoneLink(
            ZoneAddress address, String path, ZoneVersion min, List<NodeId> mirrors, Optional<String> invitation) {
        this(address, path, min, mirrors, invitation, List.of());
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
        return new ZoneLink(address, other, min, mirrors, invitation, contacts);
    }

    /** With further contacts after its own, one for each node, as far as there is room. */
    public ZoneLink plus(List<Contact> further) {
        Map<NodeId, Contact> byNode = new LinkedHashMap<>();
        Stream.concat(contacts.stream(), further.stream()).forEach(it -> byNode.putIfAbsent(it.node(), it));
        return new ZoneLink(
                address,
                path,
                min,
                mirrors,
                invitation,
                byNode.values().stream().limit(MAX_CONTACTS).toList());
    }

    /** The invitation, decoded. */
    public Optional<Invitation> inviter() {
        return invitation.flatMap(uri -> Invitation.parse(uri).asOptional());
    }

    /** All that a reader from outside the mesh may dial; none in a bare link. */
    public List<Endpoint> endpoints() {
        return Stream.concat(contacts.stream().map(Contact::endpoints), inviter().map(Invitation::endpoints).stream())
                .flatMap(List::stream)
                .distinct()
                .toList();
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
