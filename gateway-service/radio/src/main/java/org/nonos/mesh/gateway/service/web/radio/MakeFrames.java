package org.nonos.mesh.gateway.service.web.radio;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.radio.CargoClient;
import org.nonos.mesh.gateway.service.radio.RadioService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.protocol.air.AirFrame;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

@ApiEndpoint(
        summary = "Returns a stored capsule, the node `records` or a new `invitation` as a [file of"
                + " frames](../spec/air.md#files).")
record MakeFrames(RadioService radio) {

    private static final int LEAST_FRAME_BYTES = 200;
    private static final int MOST_EXTRA_PERCENT = 400;

    @PostMapping("/radio/frames/{what}")
    Mono<Void> frames(
            @PathVariable String what,
            @RequestParam(defaultValue = "1464") int frameBytes,
            @RequestParam(defaultValue = "20") int extraPercent,
            ServerHttpResponse response) {
        if (frameBytes < LEAST_FRAME_BYTES || frameBytes > AirFrame.MAX_BYTES) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_FRAME_BYTES,
                    "A frame must have " + LEAST_FRAME_BYTES + " to " + AirFrame.MAX_BYTES + " bytes.");
        }
        if (extraPercent < 0 || extraPercent > MOST_EXTRA_PERCENT) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_EXTRA_PERCENT, "Extra symbols must be 0 to " + MOST_EXTRA_PERCENT + " percent.");
        }
        String name = CargoClient.name(what);
        return Blocking.call(() -> radio.file(name, frameBytes, extraPercent)).flatMap(frames -> {
            response.getHeaders().setContentType(MediaType.APPLICATION_OCTET_STREAM);
            return response.writeWith(Flux.fromStream(frames)
                    .subscribeOn(Schedulers.boundedElastic())
                    .map(response.bufferFactory()::wrap));
        });
    }
}
