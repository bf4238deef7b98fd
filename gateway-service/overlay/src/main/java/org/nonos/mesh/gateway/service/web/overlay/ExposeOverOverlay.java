package org.nonos.mesh.gateway.service.web.overlay;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.overlay.OverlayServiceJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.overlay.OverlayService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Also gives an exposed service an address in Tor or Anyone, for as long as the service"
                + " is open to everyone.")
record ExposeOverOverlay(OverlayService overlay) {

    @PutMapping("/services/{id}/overlay")
    Mono<OverlayServiceJson> expose(@PathVariable String id) {
        if (!overlay.isConfigured()) {
            throw CallFailure.conflict(
                    ErrorCodes.NO_OVERLAY,
                    "The node runs without an overlay; start it with mesh up --overlay tor or --overlay anyone.");
        }
        return Blocking.call(() -> overlay.expose(Params.word(id))
                .orElseThrow(() -> CallFailure.notFound(
                        ErrorCodes.NO_SUCH_SERVICE,
                        "This node has no service with that id that is open to everyone and listens on this machine. Run mesh expose to list"
                                + " its services.")));
    }
}
