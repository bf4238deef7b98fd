package org.nonos.mesh.gateway.service.web.zone.mirror;

import org.nonos.mesh.admin.zone.TicketJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.message.Ticket;
import org.nonos.mesh.gateway.zone.mirror.GrantTable;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "makes a ticket with which a friend stores zones here")
record MakeTicket(NodeRoles roles) {

    @PostMapping("/mirror/tickets")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<TicketJson> makeTicket(@RequestParam long quotaBytes, @RequestParam(defaultValue = "") String note) {
        return ZoneCalls.call(() -> {
            GrantTable grants = roles.mirror().grants();
            Ticket ticket = grants.invite(MirrorMapper.quota(quotaBytes), note);
            return new TicketJson(
                    ticket.secretText(),
                    MirrorMapper.idOf(
                            grants.ofTicket(ticket.secret()).orElseThrow().id()));
        });
    }
}
