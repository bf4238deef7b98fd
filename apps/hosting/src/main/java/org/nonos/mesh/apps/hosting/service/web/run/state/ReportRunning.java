package org.nonos.mesh.apps.hosting.service.web.run.state;

import java.util.Objects;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.run.RunningReport;
import org.nonos.mesh.apps.hosting.service.runtime.HostRuns;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.local.state.RunningCapsule;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Records that an external runtime is running this capsule. The host can then attest"
                + " the run with a receipt of the kind `host-run`.")
final class ReportRunning {

    private static final long MAX_LEASE_SECONDS = 86_400;

    private final LayerCalls layers;
    private final ThisNode self;
    private final HostRuns runs;

    ReportRunning(LayerCalls layers, HostRuns runs, ThisNode self) {
        this.self = self;
        this.runs = runs;
        this.layers = layers;
    }

    @PutMapping("/runtime/capsules/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> report(@PathVariable String id, @RequestBody RunningReport report) {
        Long since = report.sinceMillis();
        Long lease = report.leaseSeconds();
        if (lease != null && (lease < 1 || lease > MAX_LEASE_SECONDS)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_SECONDS, "leaseSeconds must be 1 to " + MAX_LEASE_SECONDS + ".");
        }
        RunningCapsule running = RunningCapsule.newBuilder()
                .setCapsuleId(Params.id(id, "capsule"))
                .setDigest(Params.id(Objects.requireNonNullElse(report.digest(), ""), "running capsule's digest"))
                .setSinceMillis(since != null && since > 0 ? since : System.currentTimeMillis())
                .setExpiresAtMillis(lease == null ? 0 : self.clock().getAsLong() + 1_000 * lease)
                .build();
        return layers.state(StateGrpc.StateStub::reportRunning, running, LayerCalls.LONG)
                .doOnNext(_ -> runs.reported(Params.capsule(id)))
                .then();
    }
}
