package org.nonos.mesh.gateway.service.web.zone.release;

import org.nonos.mesh.admin.rollout.PatchProgressJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.ReleaseService;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Shows the progress of the patches that this node is making now.", adminOnly = true)
record ShowPatchProgress(ReleaseService releases) {
    @GetMapping("/patches/progress")
    Mono<PatchProgressJson> showPatchProgress() {
        return ZoneCalls.call(() -> ReleaseMapper.of(releases.patchProgress()));
    }
}
