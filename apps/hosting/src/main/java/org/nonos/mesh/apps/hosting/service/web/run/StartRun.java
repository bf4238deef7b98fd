package org.nonos.mesh.apps.hosting.service.web.run;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.run.RunJson;
import org.nonos.mesh.apps.hosting.service.runtime.Permissions;
import org.nonos.mesh.apps.hosting.service.runtime.RunTable;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.gateway.service.proof.RequirementGuard.Lookup;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.WholeBody;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Runs a program, after fetching it if necessary. The body, of at most 16 MiB, is its input.")
final class StartRun {

    private final RunTable runs;
    private final RequirementGuard guard;

    StartRun(RunTable runs, RequirementGuard guard) {
        this.guard = guard;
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
            @RequestParam(required = false) @Nullable List<String> env,
            @RequestParam(defaultValue = Invocation.DEFAULT_PROGRAM_NAME) String argv0,
            @RequestParam(defaultValue = "false") boolean archive,
            @RequestParam(required = false) @Nullable List<String> require,
            ServerHttpRequest request) {
        Bytes32 program = Params.capsule(id);
        List<String> arguments = repeated(request, "arg");
        if (arguments.size() > Invocation.MOST_TEXTS
                || seconds < 1
                || seconds > RunTable.LONGEST.toSeconds()
                || steps < 1) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "A run may have at most 255 arguments, and its limits must be 1 to 60 seconds and at"
                            + " least one step.");
        }
        if (argv0.chars().anyMatch(Character::isISOControl)) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "argv0 must have no control characters.");
        }
        String allowed = require == null ? allow : Permissions.ofProved(allow);
        Invocation invocation =
                Invocation.of(argv0, arguments, environment(request)).within(steps);
        return WholeBody.read(request, Invocation.MOST_INPUT_BYTES, "A run's input may be at most 16 MiB.")
                .defaultIfEmpty(new byte[0])
                .flatMap(body -> archive
                        ? Blocking.call(() -> InputArchive.read(body))
                        : Mono.just(new InputArchive(body, RunFiles.NONE)))
                .delayUntil(_ -> guard.check(id, require, Lookup.UNLISTED))
                .flatMap(input -> runs.start(
                        program, invocation, input.stdin(), input.files(), allowed, Duration.ofSeconds(seconds)))
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .map(RunMapper::of);
    }

    /** The last value of a name counts. */
    private static List<String> environment(ServerHttpRequest request) {
        Map<String, String> byName = new LinkedHashMap<>();
        for (String variable : repeated(request, "env")) {
            int equals = variable.indexOf('=');
            if (equals < 1 || variable.indexOf('\0') >= 0) {
                throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "Write each environment variable as NAME=value.");
            }
            byName.put(variable.substring(0, equals), variable);
        }
        if (byName.size() > Invocation.MOST_TEXTS) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "A run may have at most 255 environment variables.");
        }
        return List.copyOf(byName.values());
    }

    /** From the query itself: the framework splits a single value at its commas. */
    private static List<String> repeated(ServerHttpRequest request, String name) {
        return request.getQueryParams().getOrDefault(name, List.of()).stream()
                .map(it -> Objects.toString(it, ""))
                .toList();
    }
}
