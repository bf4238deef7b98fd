package org.nonos.mesh.apps.releases.service.web.release;

import org.nonos.mesh.admin.rollout.PatchProgressJson;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Shows the progress of the patches that this node is making now.", adminOnly = true)
record ShowPatchProgress(ReleaseService releases) {
    @GetMapping("/patches/progress")
    Mono<PatchProgressJson> showPatchProgress() {
        return ZoneCalls.call(() -> ReleaseMapper.of(releases.patchProgress()));
    }
}
