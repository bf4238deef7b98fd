package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Allows shared files and releases in one zone, whose link then opens both. Without this, a zone"
                + " that has only one kind refuses the other with status 409.")
record CombineZone(OwnerService owner) {

    @PostMapping("/zones/{zone}/combine")
    Mono<ZoneJson> combineZone(@PathVariable String zone) {
        return ZoneCalls.call(() -> ZoneMapper.of(owner.combine(zone)));
    }
}
