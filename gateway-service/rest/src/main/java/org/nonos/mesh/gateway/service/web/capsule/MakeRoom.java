package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Checks before an upload whether a capsule of this size fits the size limit, the quota"
                + " and the disk. It evicts the capsules that publishing would evict, but reserves no space.")
final class MakeRoom {

    private final UploadRoom room;

    MakeRoom(UploadRoom room) {
        this.room = room;
    }

    @PostMapping("/storage/room")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> makeRoom(@RequestParam long bytes, ServerWebExchange exchange) {
        if (bytes < 0) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "bytes must be 0 or more.");
        }
        return room.check(exchange.getRequest(), bytes);
    }
}
