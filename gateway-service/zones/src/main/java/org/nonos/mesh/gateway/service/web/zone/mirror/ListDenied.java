package org.nonos.mesh.gateway.service.web.zone.mirror;

import org.nonos.mesh.admin.zone.DenyListJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "the deny list")
record ListDenied(NodeRoles roles, LayerCalls layers) {

    @GetMapping("/denied")
    Mono<DenyListJson> listDenied() {
        return ZoneCalls.call(() -> new DenyLists(roles, layers).all());
    }
}
