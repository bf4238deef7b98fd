package org.nonos.mesh.gateway.service.web.ceremony;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.ceremony.CeremonyJson;
import org.nonos.mesh.admin.ceremony.NewCeremonyJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.ceremony.CeremonyGrpc;
import org.nonos.mesh.local.ceremony.StartCeremonyRequest;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Publishes the plan of a ceremony and joins it.")
final class StartCeremony {

    /** Half an hour with default cycles: time to notice, and to compute. */
    private static final int DEFAULT_CYCLES_PER_TURN = 30;

    private final LayerCalls layers;

    StartCeremony(LayerCalls layers) {
        this.layers = layers;
    }

    @PostMapping("/ceremony")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<CeremonyJson> start(@RequestBody NewCeremonyJson asked) {
        int cycles = Objects.requireNonNullElse(asked.cyclesPerTurn(), DEFAULT_CYCLES_PER_TURN);
        if (cycles < 1) {
            throw CallFailure.badRequest(ErrorCodes.BAD_CYCLES_PER_TURN, "cyclesPerTurn must be 1 or more.");
        }
        StartCeremonyRequest.Builder request = StartCeremonyRequest.newBuilder()
                .setCircuit(Objects.requireNonNullElse(asked.circuit(), ""))
                .setCyclesPerTurn(cycles);
        Objects.requireNonNullElse(asked.participants(), List.<@Nullable String>of())
                .forEach(node -> request.addParticipants(
                        ByteString.copyFrom(Params.node(node).toArray())));
        return layers.ceremony(CeremonyGrpc.CeremonyStub::startCeremony, request.build(), LayerCalls.LONG)
                .map(CeremonyMapper::of);
    }
}
