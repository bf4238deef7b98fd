package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Stops serving the zone to browsers. Nodes can still read it.")
record DisableWebLink(OwnerService owner) {
    @DeleteMapping("/zones/{zone}/web")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> disableWebLink(@PathVariable String zone) {
        return ZoneCalls.run(() -> owner.disableWeb(zone));
    }
}
