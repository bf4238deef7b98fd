package org.nonos.mesh.gateway.service.web.radio;

import java.util.List;
import org.nonos.mesh.admin.radio.ReceivedJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.radio.RadioService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.WholeBody;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.FrameFile;
import org.nonos.mesh.protocol.wire.Decoded;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Accepts a file of frames, or the texts of its QR codes, of at most 24 MiB. Incomplete"
                + " objects are kept, so that later files can complete them.")
record ReceiveFrames(RadioService radio) {

    @PostMapping(path = "/radio/frames", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    Mono<ReceivedJson> receive(ServerHttpRequest request) {
        return WholeBody.read(request, FrameFile.MAX_BYTES, "A file of frames may have 24 MiB at most.")
                .defaultIfEmpty(new byte[0])
                .flatMap(file -> Blocking.call(() -> switch (FrameFile.read(file)) {
                    case Decoded.Ok<List<AirFrame>>(List<AirFrame> frames) -> new ReceivedJson(radio.receive(frames));
                    case Decoded.Refused<List<AirFrame>>(String code, String detail) ->
                        throw CallFailure.badRequest(code, "The file " + detail);
                }));
    }
}
