package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Asks a mirror to serve the zone to browsers. The zone's link then begins with that"
                + " mirror's https address.")
record EnableWebLink(OwnerService owner) {
    @PutMapping("/zones/{zone}/web")
    Mono<ZoneJson> enableWebLink(@PathVariable String zone) {
        return ZoneCalls.call(() -> ZoneMapper.of(owner.enableWeb(zone)));
    }
}
