package org.nonos.mesh.gateway.service.web.run;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.run.RunJson;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.runtime.RunTable;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.JsonBodies;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "runs a program with the bytes as its input, at most 16 MiB; fetches it first if need be. arg: once for each argument; allow: what it may have of clock,random; seconds: 1 to 60; steps: fewer than the usual 10^11")
final class StartRun {

    private final RunTable runs;

    StartRun(RunTable runs) {
        this.runs = runs;
    }

    @PostMapping("/capsules/{id}/runs")
    @ResponseStatus(HttpStatus.ACCEPTED)
    Mono<RunJson> start(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable List<String> arg,
            @RequestParam(defaultValue = "") String allow,
            @RequestParam(defaultValue = "60") int seconds,
            @RequestParam(defaultValue = "100000000000") long steps,
            ServerHttpRequest request) {
        Bytes32 program = Params.capsule(id);
        // From the query itself: the framework splits a single argument at its commas.
        List<String> arguments = request.getQueryParams().getOrDefault("arg", List.of()).stream()
                .map(it -> Objects.toString(it, ""))
                .toList();
        if (arguments.size() > Invocation.MOST_TEXTS
                || seconds < 1
                || seconds > RunTable.LONGEST.toSeconds()
                || steps < 1) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "A run has at most 255 arguments, 1 to 60 seconds, and a step at least.");
        }
        return JsonBodies.bytes(request, Invocation.MOST_INPUT_BYTES, "A run's input has at most 16 MiB.")
                .defaultIfEmpty(new byte[0])
                .flatMap(input -> runs.start(
                        program, Invocation.of(arguments).within(steps), input, allow, Duration.ofSeconds(seconds)))
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .map(RunMapper::of);
    }
}
