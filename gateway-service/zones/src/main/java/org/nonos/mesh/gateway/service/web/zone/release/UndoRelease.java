package org.nonos.mesh.gateway.service.web.zone.release;

import java.util.Optional;
import org.nonos.mesh.admin.rollout.LabelMoveJson;
import org.nonos.mesh.admin.rollout.UndoJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.zone.node.ReleaseService;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Points a label back at its previous release, or at another one of its history.")
record UndoRelease(ReleaseService releases) {
    @PostMapping("/rollouts/{name}/undo")
    Mono<LabelMoveJson> undoRelease(@PathVariable String name, @RequestBody UndoJson body) {
        return ReleaseMapper.move(
                name,
                () -> ReleaseMapper.options(null, false, false, body.allowMissing())
                        .withApprovals(ReleaseMapper.texts(body.approvals())),
                body.noPatches(),
                (label, options) -> releases.undo(
                        label,
                        Optional.ofNullable(body.toRevision()).filter(it -> it != 0),
                        Optional.ofNullable(body.to()),
                        options));
    }
}
