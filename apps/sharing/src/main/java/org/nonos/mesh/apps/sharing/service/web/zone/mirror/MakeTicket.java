package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.TicketJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.service.zone.KnownContacts;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.network.MappingService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Reach;
import org.nonos.mesh.protocol.discovery.TypedEndpoints;
import org.nonos.mesh.zone.Ticket;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Creates a ticket that lets a friend store zones on this node.")
record MakeTicket(MirrorService mirror, KnownContacts contacts, MappingService mappings) {

    private static final String REMEDY =
            " Make it again with the server's public address (mesh mirror invite --address HOST), or set that in"
                    + " mesh.gateway.advertised-endpoints (Compose: MESH_ADVERTISED; chart: externalLinks.endpoints).";

    private static final Pattern HOST = Pattern.compile("([A-Za-z]+://)?[^/?#\\s\\p{Z}]*/?");

    @PostMapping("/mirror/tickets")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<TicketJson> makeTicket(
            @RequestParam long quotaBytes,
            @RequestParam(defaultValue = "") String note,
            @RequestParam(defaultValue = "") String address,
            @RequestParam(defaultValue = "0") long webBytes) {
        return ZoneCalls.call(() -> {
            Optional<Contact> contact = address.isBlank() ? contacts.own() : Optional.of(at(address));
            MirrorService.Invitation made =
                    mirror.invite(MirrorMapper.quota(quotaBytes), note, MirrorMapper.traffic(webBytes));
            // An address that the user has given may be the router's too.
            mappings.inviting();
            Ticket ticket = made.ticket();
            return new TicketJson(
                    contact.map(ticket::with).orElse(ticket).secretText(),
                    MirrorMapper.idOf(made.grant()),
                    contact.map(Contact::addresses).orElse(null),
                    warning(Reach.of(contact.map(Contact::endpoints).orElse(List.of()))));
        });
    }

    /** A setting may have paths, and blanks between its addresses. In a ticket, these would hide a typing error from its maker. */
    static boolean isHostList(String typed) {
        return Stream.of(typed.split("[,;]", -1)).map(String::strip).allMatch(HOST.asMatchPredicate());
    }

    private Contact at(String typed) {
        if (!isHostList(typed)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "An address is a host with an optional port, such as example.org or 192.0.2.1:40511, and has no path or blank. Separate several with commas.");
        }
        List<Endpoint> endpoints = ZoneFailure.require(
                TypedEndpoints.read(List.of(typed), contacts.links().port()), ZoneFailure.Reason.BAD_INPUT);
        return contacts.ownAt(endpoints)
                .filter(it -> it.endpoints().equals(endpoints))
                .orElseThrow(
                        () -> CallFailure.badRequest(
                                ErrorCodes.BAD_REQUEST,
                                "A ticket holds up to three addresses that others can dial, and fewer if they are long; give one such as 192.0.2.1."));
    }

    private static @Nullable String warning(Reach reach) {
        return switch (reach) {
            case MESH -> "This node has no address, so the ticket works only within its mesh." + REMEDY;
            case LOCAL -> "Nobody outside this network can use the ticket, because its address is private." + REMEDY;
            case OVERLAY -> "Only people who run the same overlay can use the ticket, and the links made with it.";
            case IPV6 ->
                "Only people with IPv6 can use the ticket, because this node knows no public IPv4 address." + REMEDY;
            case INTERNET -> null;
        };
    }
}
