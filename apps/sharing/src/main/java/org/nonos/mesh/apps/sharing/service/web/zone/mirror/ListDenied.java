package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.zone.DenyListJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns the deny list.")
record ListDenied(MirrorService mirror, LayerCalls layers) {

    @GetMapping("/denied")
    Mono<DenyListJson> listDenied() {
        return ZoneCalls.call(() -> new DenyLists(mirror, layers).all());
    }
}
