package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import java.util.Objects;
import org.nonos.mesh.admin.zone.MirrorJson;
import org.nonos.mesh.admin.zone.TicketJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.zone.Ticket;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Stores this node's existing and future zones on the ticket's mirror.")
record UseMirror(OwnerService owner) {

    @PostMapping("/mirrors")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<MirrorJson> useMirror(@RequestBody TicketJson body) {
        return ZoneCalls.call(() -> MirrorMapper.of(owner.useMirror(ZoneFailure.require(
                Ticket.parse(Objects.requireNonNullElse(body.ticket(), "")), ZoneFailure.Reason.BAD_TICKET))));
    }
}
