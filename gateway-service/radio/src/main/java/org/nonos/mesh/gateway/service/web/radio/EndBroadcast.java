package org.nonos.mesh.gateway.service.web.radio;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.radio.CargoClient;
import org.nonos.mesh.gateway.service.radio.RadioService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Stops the broadcast on all ports.")
record EndBroadcast(RadioService radio) {

    @DeleteMapping("/radio/broadcasts/{what}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> end(@PathVariable String what) {
        String name = CargoClient.name(what);
        return Blocking.run(() -> {
            if (!radio.endBroadcast(name)) {
                throw CallFailure.notFound(
                        ErrorCodes.NO_SUCH_BROADCAST,
                        "No port is broadcasting that; run mesh radio to list the broadcasts.");
            }
        });
    }
}
