package org.nonos.mesh.apps.releases.service.web.release;

import java.util.Objects;
import org.nonos.mesh.admin.rollout.NewReleaseJson;
import org.nonos.mesh.admin.rollout.PatchProgressJson;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.releases.label.PatchStore;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Works for about a second on the patches of an uploaded release, and does not move the label."
                + " Repeat it until it is finished.")
record PreparePatches(ReleaseService releases) {
    @PostMapping("/rollouts/{name}/patches")
    Mono<PatchProgressJson> preparePatches(
            @PathVariable String name,
            @RequestBody NewReleaseJson body,
            @RequestParam(defaultValue = "false") boolean updateOnly) {
        Bytes32 capsule = Params.capsule(Objects.requireNonNullElse(body.capsuleId(), ""));
        return ZoneCalls.cancellable(cancelled -> {
            MoveOptions options = ReleaseMapper.options(body.retain(), body.allowShrink(), body.allowOlder(), false)
                    .withPatches(!Boolean.TRUE.equals(body.noPatches()), cancelled)
                    .withApprovals(ReleaseMapper.texts(body.approvals()))
                    .retrying(body.retry());
            return ReleaseMapper.of(releases.preparePatches(
                    ReleaseMapper.name(name),
                    capsule,
                    options,
                    updateOnly ? PatchStore.Need.UPDATE : PatchStore.Need.ALL));
        });
    }
}
