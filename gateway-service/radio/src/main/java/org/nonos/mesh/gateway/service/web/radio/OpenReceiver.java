package org.nonos.mesh.gateway.service.web.radio;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.radio.RadioPortJson;
import org.nonos.mesh.gateway.radio.PortAddress;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.radio.RadioService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Listens for a satellite receiver's datagrams at an address such as"
                + " `udp:239.0.0.2:4433`, until the node stops.")
record OpenReceiver(RadioService radio) {

    @PostMapping("/radio/ports")
    Mono<RadioPortJson> open(@RequestParam String address) {
        PortAddress port = PortAddress.parse(address)
                .asOptional()
                .filter(it -> it.kind() == PortAddress.Kind.UDP)
                .orElseThrow(() -> CallFailure.badRequest(
                        ErrorCodes.BAD_RADIO_PORT,
                        "A receiver's address must look like udp:239.0.0.2:4433. To use a modem, start the node"
                                + " with mesh up --radio."));
        return Blocking.call(() -> radio.open(port));
    }
}
