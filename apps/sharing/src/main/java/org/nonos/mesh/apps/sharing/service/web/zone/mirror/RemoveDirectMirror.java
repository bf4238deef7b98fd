package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Makes this node reach the mirror through relays again, even for zones that were shared directly.")
record RemoveDirectMirror(OwnerService owner) {

    @DeleteMapping("/direct-mirrors/{node}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> removeDirectMirror(@PathVariable String node) {
        return ZoneCalls.run(() -> owner.stopDirect(Params.node(node)));
    }
}
