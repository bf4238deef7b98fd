package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Fetches a version that was written on another machine, and bases later updates on it.")
record AdoptZone(OwnerService owner) {

    @PostMapping("/zones/{zone}/adopt")
    Mono<ZoneJson> adoptZone(@PathVariable String zone) {
        return ZoneCalls.call(() -> ZoneMapper.of(owner.adopt(zone)));
    }
}
