package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns one of this node's zones, by name or `zoneId`. It needs the admin token.",
        adminOnly = true)
record ShowZone(OwnerService owner) {

    @GetMapping("/zones/{zone}")
    Mono<ZoneJson> showZone(@PathVariable String zone) {
        return ZoneCalls.call(() -> ZoneMapper.of(owner.show(zone)));
    }
}
