package org.nonos.mesh.gateway.service.web.radio;

import java.time.Duration;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.radio.BroadcastJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.radio.CargoClient;
import org.nonos.mesh.gateway.service.radio.RadioService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.protocol.text.TypedText;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Broadcasts a stored capsule, or the node `records`, on a radio port.")
record StartBroadcast(RadioService radio) {

    private static final Duration MOST = Duration.ofDays(30);

    @PostMapping("/radio/broadcasts/{what}")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<BroadcastJson> start(
            @PathVariable String what, @RequestParam String port, @RequestParam(defaultValue = "3600") int seconds) {
        if (seconds < 1 || seconds > MOST.toSeconds()) {
            throw CallFailure.badRequest(ErrorCodes.BAD_SECONDS, "A broadcast must last from a second to 30 days.");
        }
        String name = CargoClient.name(what);
        return Blocking.call(() -> radio.broadcast(name, TypedText.word(port), Duration.ofSeconds(seconds)));
    }
}
