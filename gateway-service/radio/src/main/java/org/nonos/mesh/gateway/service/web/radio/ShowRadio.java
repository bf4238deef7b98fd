package org.nonos.mesh.gateway.service.web.radio;

import org.nonos.mesh.admin.radio.RadioJson;
import org.nonos.mesh.gateway.service.radio.RadioService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the radio ports with their airtime, the stations heard, the objects that have"
                + " been or are being received, and the broadcasts.")
record ShowRadio(RadioService radio) {

    @GetMapping("/radio")
    Mono<RadioJson> show() {
        return Blocking.call(radio::view);
    }
}
