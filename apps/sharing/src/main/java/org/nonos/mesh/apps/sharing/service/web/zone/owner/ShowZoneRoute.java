package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.RouteJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the route of the zone's latest upload, and what limits its speed. It needs the"
                + " admin token.",
        adminOnly = true)
record ShowZoneRoute(OwnerService owner) {

    @GetMapping("/zones/{zone}/route")
    Mono<RouteJson> showZoneRoute(@PathVariable String zone) {
        return ZoneCalls.call(() -> ZoneCalls.route(owner.route(zone)));
    }
}
