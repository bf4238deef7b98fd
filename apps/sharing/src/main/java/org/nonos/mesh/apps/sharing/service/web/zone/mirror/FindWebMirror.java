package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.zone.WebMirrorJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Asks this node's mirrors until one offers to serve browsers.")
record FindWebMirror(OwnerService owner) {
    @PostMapping("/mirrors/web")
    Mono<WebMirrorJson> findWebMirror() {
        return ZoneCalls.call(() -> new WebMirrorJson(owner.webOffer().url()));
    }
}
