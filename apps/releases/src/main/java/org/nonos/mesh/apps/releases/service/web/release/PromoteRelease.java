package org.nonos.mesh.apps.releases.service.web.release;

import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.rollout.LabelMoveJson;
import org.nonos.mesh.admin.rollout.PromotionJson;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.releases.node.RolloutOutcomes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Points a label at the capsule that the label `from` names, unless that release has failed or was undone. The status is 409 `rollout-incomplete` while servers that report on `from` have not tried the release, unless `ifComplete` is false.")
record PromoteRelease(ReleaseService releases, RolloutOutcomes outcomes) {
    @PostMapping("/rollouts/{name}/promote")
    Mono<LabelMoveJson> promoteRelease(@PathVariable String name, @RequestBody PromotionJson body) {
        if (body.from() == null) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "from must name the label to promote, as in canary.shop.");
        }
        return ReleaseMapper.move(
                name,
                () -> ReleaseMapper.options(body.retain(), body.allowShrink(), false, body.allowMissing())
                        .withApprovals(ReleaseMapper.texts(body.approvals()))
                        .retrying(body.retry())
                        .expecting(body.capsuleId()),
                body.noPatches(),
                (label, options) -> {
                    LabelName from = ReleaseMapper.name(body.from());
                    outcomes.refresh(from);
                    outcomes.refreshIfUnsettled(label);
                    ReleaseService.Verdict needed = Optional.ofNullable(body.ifComplete())
                            .map(it -> it ? ReleaseService.Verdict.COMPLETE : ReleaseService.Verdict.NONE)
                            .orElse(ReleaseService.Verdict.OF_REPORTING_SERVERS);
                    return releases.promote(from, label, needed, Optional.ofNullable(body.ifCurrent()), options);
                });
    }
}
