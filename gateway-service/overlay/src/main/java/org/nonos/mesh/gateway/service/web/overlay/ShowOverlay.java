package org.nonos.mesh.gateway.service.web.overlay;

import org.nonos.mesh.admin.overlay.OverlayJson;
import org.nonos.mesh.gateway.service.overlay.OverlayService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the state of the Tor or Anyone daemon, this node's address in that network, and"
                + " the connections and services that use it.")
record ShowOverlay(OverlayService overlay) {

    @GetMapping("/overlay")
    Mono<OverlayJson> show() {
        return Blocking.call(overlay::view);
    }
}
