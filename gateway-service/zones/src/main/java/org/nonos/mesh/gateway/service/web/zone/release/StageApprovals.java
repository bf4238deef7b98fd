package org.nonos.mesh.gateway.service.web.zone.release;

import org.nonos.mesh.admin.rollout.ApprovalJson;
import org.nonos.mesh.admin.rollout.ApprovalsJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.PublishScope;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.ReleaseService;
import org.nonos.mesh.gateway.zone.release.MoveOptions;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Verifies approvals before an upload, and publishes their encrypted capsule. It does not move the label.")
record StageApprovals(ReleaseService releases) {

    @PostMapping("/rollouts/{name}/approvals")
    Mono<ApprovalJson> stageApprovals(
            @PathVariable String name, @RequestBody ApprovalsJson body, ServerHttpRequest request) {
        return ZoneCalls.call(() -> ReleaseMapper.of(releases.approvals()
                .stage(
                        ReleaseMapper.name(name),
                        MoveOptions.DEFAULT
                                .withApprovals(ReleaseMapper.texts(body.approvals()))
                                .by(PublishScope.tokenOf(request)))));
    }
}
