package org.nonos.mesh.gateway.service.web.capsule;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.RoomRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Checks before an upload whether a capsule of this size fits the size limit, the quota"
                + " and the disk. It evicts the capsules that publishing would evict, but reserves no space.")
final class MakeRoom {

    private final LayerCalls layers;

    MakeRoom(LayerCalls layers) {
        this.layers = layers;
    }

    @PostMapping("/storage/room")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> makeRoom(@RequestParam long bytes) {
        if (bytes < 0) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "bytes must be 0 or more.");
        }
        return layers.state(
                        StateGrpc.StateStub::makeRoom,
                        RoomRequest.newBuilder().setLength(bytes).build(),
                        LayerCalls.LONG)
                .then();
    }
}
