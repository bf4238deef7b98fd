package org.nonos.mesh.apps.hosting.service.web.run.state;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.run.RunningJson;
import org.nonos.mesh.apps.hosting.service.runtime.RunningTree;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Lists the capsules that this node runs, and those that an external runtime has"
                + " reported. A page has 200 items by default.")
final class ListRunning {

    private final LayerCalls layers;
    private final RunningTree tree;

    ListRunning(LayerCalls layers, RunningTree tree) {
        this.tree = tree;
        this.layers = layers;
    }

    @GetMapping("/runtime/capsules")
    Mono<Page<RunningJson>> allRunning(
            @RequestParam(defaultValue = "200") int limit, @RequestParam(defaultValue = "") String cursor) {
        String after = Params.idCursor(cursor);
        return RunningMapper.all(layers, tree).map(all -> Paging.of(all, RunningJson::capsuleId, limit, after));
    }
}
