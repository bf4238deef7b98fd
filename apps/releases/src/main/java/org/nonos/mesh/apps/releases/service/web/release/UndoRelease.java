package org.nonos.mesh.apps.releases.service.web.release;

import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.rollout.LabelMoveJson;
import org.nonos.mesh.admin.rollout.UndoJson;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.releases.node.RolloutOutcomes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.PublishScope;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Points a label back at its previous release, at the last one that has completed, or at another one of its history. Only a target can be a release that has failed. Repeating the call changes nothing.")
record UndoRelease(ReleaseService releases, RolloutOutcomes outcomes) {

    @PostMapping("/rollouts/{name}/undo")
    Mono<LabelMoveJson> undoRelease(@PathVariable String name, @RequestBody UndoJson body, ServerHttpRequest request) {
        Optional<Long> revision = Optional.ofNullable(body.toRevision()).filter(it -> it != 0);
        boolean lastGood = Boolean.TRUE.equals(body.lastGood());
        if (lastGood && (revision.isPresent() || body.to() != null)) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "Give either lastGood or a target, but not both.");
        }
        return ReleaseMapper.move(
                name,
                () -> ReleaseMapper.options(
                                null, false, false, PublishScope.limits(request) ? null : body.allowMissing())
                        .withApprovals(ReleaseMapper.texts(body.approvals()))
                        .by(PublishScope.tokenOf(request))
                        .expecting(body.ifCurrent()),
                body.noPatches(),
                (label, options) -> lastGood
                        ? undoToLastGood(label, options)
                        : undo(label, revision, Optional.ofNullable(body.to()), options));
    }

    private ReleaseService.Moved undo(
            LabelName label, Optional<Long> revision, Optional<String> id, MoveOptions options) {
        if (revision.isEmpty() && id.isEmpty()) {
            outcomes.refreshForUndo(label);
        }
        return releases.undo(label, revision, id, options);
    }

    /** The current release may have failed since the node last read the reports. */
    private ReleaseService.Moved undoToLastGood(LabelName label, MoveOptions options) {
        outcomes.refresh(label);
        return releases.undoToLastGood(label, options);
    }
}
