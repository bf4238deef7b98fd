package org.nonos.mesh.gateway.service.web.node;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.node.LogLevelJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.kit.local.LogLevelService;
import org.nonos.mesh.local.logs.LogLevelRequest;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Sets the log level of one layer, or of `all`, until its service restarts.")
record SetLogLevel(LayerCalls layers) {

    @PutMapping("/log-levels/{layer}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> set(@PathVariable String layer, @RequestBody LogLevelJson asked) {
        String level = Params.word(Objects.requireNonNullElse(asked.level(), ""));
        String name = Params.word(layer);
        if (!LogLevelService.LEVELS.contains(level)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "The level must be one of " + String.join(", ", LogLevelService.LEVELS) + ".");
        }
        LogLevelRequest request =
                LogLevelRequest.newBuilder().setLayer(name).setLevel(level).build();
        if (name.equals(LogLevelService.ALL)) {
            return setEverywhere(request);
        }
        Layer chosen = Layer.ofId(name)
                .orElseThrow(() -> CallFailure.badRequest(
                        ErrorCodes.BAD_REQUEST,
                        "The layer must be one of all, " + names(List.of(Layer.values())) + "."));
        return layers.setLogLevel(chosen, request);
    }

    /** An operator needs more logs most when a service is down, so the other services change their level anyway. */
    private Mono<Void> setEverywhere(LogLevelRequest request) {
        return Flux.fromArray(Layer.values())
                .flatMapSequential(layer ->
                        layers.setLogLevel(layer, request).cast(Layer.class).onErrorReturn(layer))
                .collectList()
                .filter(missed -> !missed.isEmpty())
                .flatMap(missed -> Mono.error(new CallFailure(
                        CallFailure.Kind.UNAVAILABLE,
                        ErrorCodes.LAYER_UNAVAILABLE,
                        "These layers did not answer: " + names(missed)
                                + ". The others have the new log level. Set it again when all services are running.")));
    }

    private static String names(List<Layer> layers) {
        return layers.stream().map(Layer::id).collect(Collectors.joining(", "));
    }
}
