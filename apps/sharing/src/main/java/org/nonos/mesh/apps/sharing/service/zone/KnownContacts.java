package org.nonos.mesh.apps.sharing.service.zone;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.Reach;

/** Where others can dial this node and its peers. Calls block. */
public record KnownContacts(
        Links links, HybridIdentity identity, LayerCalls layers, InvitationFilter invitations, long realmTag) {

    /** Empty while the node has no address. */
    public Optional<String> invitation() {
        return links.endpoints().isEmpty()
                ? Optional.empty()
                : layers.discovery(DiscoveryGrpc.DiscoveryStub::invite, Empty.getDefaultInstance(), LayerCalls.LONG)
                        .blockOptional()
                        .map(it -> invitations.inviting(it.getUri()));
    }

    /** With the addresses of an invitation, since only discovery knows where peers have reached this node. */
    public Optional<Contact> own() {
        return invitation()
                .flatMap(uri -> Invitation.parse(uri).asOptional())
                .flatMap(it -> ownAt(Contact.forStrangers(it.record().facts().endpoints())));
    }

    public Optional<Contact> ownAt(List<Endpoint> endpoints) {
        return Contact.of(
                links.self(), realmTag, identity.expectedKey(links.self()).filter(_ -> identity.pinnable()), endpoints);
    }

    /** Linked peers with public addresses; those first at which a dial of this node has succeeded, then the oldest. */
    public List<Contact> peers() {
        return links.all().stream()
                .filter(link -> !link.punched())
                // A guest asks not to be pinned.
                .filter(link ->
                        !link.inbound() || identity.expectedKey(link.peer()).isPresent())
                .sorted(Comparator.comparing((Link link) -> !isProven(link))
                        .thenComparingLong(Link::establishedAtMillis))
                .flatMap(link ->
                        Contact.of(link.peer(), realmTag, identity.expectedKey(link.peer()), publicEndpoints(link))
                                .stream())
                .toList();
    }

    private static boolean isProven(Link link) {
        return !link.inbound() && Endpoint.isPublic(link.remoteAddress());
    }

    private static List<Endpoint> publicEndpoints(Link link) {
        return Contact.forStrangers(
                Stream.concat(Stream.of(link.remoteAddress()).filter(_ -> isProven(link)), link.endpoints().stream())
                        .flatMap(text -> Endpoint.parse(text).asOptional().stream())
                        .filter(it -> Reach.of(it).isPublic())
                        .toList());
    }
}
