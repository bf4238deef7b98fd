package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the paths and exclusions that are remembered for a name. It needs the admin token.",
        adminOnly = true)
record ShowSource(OwnerService owner) {

    @GetMapping("/sources/{name}")
    Mono<SourceJson> showSource(@PathVariable String name) {
        return ZoneCalls.call(() -> owner.source(name))
                .map(it -> new SourceJson(it.paths(), it.excludes(), it.noTimes()));
    }
}
