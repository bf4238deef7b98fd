package org.nonos.mesh.apps.hosting.service.web.run.state;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.runtime.FollowedSites;
import org.nonos.mesh.apps.hosting.service.runtime.HostRuns;
import org.nonos.mesh.apps.hosting.service.runtime.HostedCapsules;
import org.nonos.mesh.apps.hosting.service.runtime.RunTable;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.Caller;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Stops the capsule, or removes the report that it is running. A manager token can only remove a report.")
final class RemoveRunning {

    private final LayerCalls layers;
    private final HostedCapsules hosted;
    private final RunTable runs;
    private final HostRuns hostRuns;
    private final FollowedSites followed;

    RemoveRunning(LayerCalls layers, HostedCapsules hosted, RunTable runs, FollowedSites followed, HostRuns hostRuns) {
        this.hostRuns = hostRuns;
        this.followed = followed;
        this.hosted = hosted;
        this.runs = runs;
        this.layers = layers;
    }

    @DeleteMapping("/runtime/capsules/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> remove(@PathVariable String id, ServerWebExchange exchange) {
        CapsuleRequest request = CapsuleRequest.newBuilder()
                .setCapsuleId(Params.id(id, "capsule"))
                .build();
        Mono<Void> unreport = layers.state(StateGrpc.StateStub::removeRunning, request, LayerCalls.LONG)
                .onErrorMap(CallFailure.unknown(ErrorCodes.NOT_RUNNING, RunningMapper.NONE_RUNS))
                .then();
        if (!Caller.isOperator(exchange.getRequest())) {
            return Blocking.call(() -> hostRuns.isReportedNow(Params.capsule(id)))
                    .flatMap(reported -> reported
                            ? unreport
                            : Mono.error(CallFailure.notFound(ErrorCodes.NOT_RUNNING, RunningMapper.NONE_RUNS)));
        }
        return Blocking.call(() -> stop(Params.capsule(id))).flatMap(stopped -> stopped ? Mono.empty() : unreport);
    }

    private boolean stop(Bytes32 id) {
        boolean stopped = hosted.stop(id) || runs.stop(id);
        followed.nameOf(id).filter(_ -> !stopped).ifPresent(name -> {
            throw CallFailure.conflict(
                    ErrorCodes.IN_USE,
                    "This node serves the capsule because it follows " + name + "; mesh capsule stop " + name
                            + " ends that.");
        });
        return stopped;
    }
}
