package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Makes later shares and reads use this mirror without relays, so the mirror sees this node.")
record AddDirectMirror(OwnerService owner) {

    @PutMapping("/direct-mirrors/{node}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> addDirectMirror(@PathVariable String node) {
        return ZoneCalls.run(() -> owner.useDirectly(Params.node(node)));
    }
}
