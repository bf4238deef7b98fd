package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.nonos.mesh.admin.zone.RouteJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the route that the read's files take, and what limits their speed. It needs the"
                + " admin token.",
        adminOnly = true)
record ShowReadRoute(ReaderService reader) {

    @GetMapping("/reads/{id}/route")
    Mono<RouteJson> showReadRoute(@PathVariable String id) {
        return ZoneCalls.call(
                () -> ZoneCalls.route(reader.reads().require(id).fetcher().route()));
    }
}
