package org.nonos.mesh.gateway.service.web.zone.owner;

import org.nonos.mesh.admin.zone.RouteJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.OwnerService;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "the way that its latest upload takes, and what limits its speed; admin token only",
        adminOnly = true)
record ShowZoneRoute(OwnerService owner) {

    @GetMapping("/zones/{zone}/route")
    Mono<RouteJson> showZoneRoute(@PathVariable String zone) {
        return ZoneCalls.call(() -> ZoneCalls.route(owner.route(zone)));
    }
}
