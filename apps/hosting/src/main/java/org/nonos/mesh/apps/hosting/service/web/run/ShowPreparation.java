package org.nonos.mesh.apps.hosting.service.web.run;

import org.nonos.mesh.admin.run.PreparationJson;
import org.nonos.mesh.apps.hosting.service.runtime.SandboxPool;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

@ApiEndpoint(summary = "Returns the progress of preparing a capsule for a run, an inspection or a start.")
record ShowPreparation(SandboxPool sandboxes) {
    @GetMapping("/capsules/{id}/preparation")
    PreparationJson preparation(@PathVariable String id) {
        return sandboxes.preparation(Params.capsule(id));
    }
}
