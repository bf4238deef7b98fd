package org.nonos.mesh.apps.hosting.service.web.run.state;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.run.RunningJson;
import org.nonos.mesh.apps.hosting.service.runtime.RunningTree;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns one running capsule, or 404 `not-running`.")
final class ShowRunning {

    private final LayerCalls layers;
    private final RunningTree tree;

    ShowRunning(LayerCalls layers, RunningTree tree) {
        this.tree = tree;
        this.layers = layers;
    }

    @GetMapping("/runtime/capsules/{id}")
    Mono<RunningJson> running(@PathVariable String id) {
        String wanted = Params.hex(Params.id(id, "capsule"));
        return RunningMapper.all(layers, tree)
                .map(all -> all.stream()
                        .filter(capsule -> capsule.capsuleId().equals(wanted))
                        .findFirst()
                        .orElseThrow(() -> CallFailure.notFound(ErrorCodes.NOT_RUNNING, RunningMapper.NONE_RUNS)));
    }
}
