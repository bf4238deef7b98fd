package org.nonos.mesh.apps.releases.service.web.release;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.rollout.ApprovalJson;
import org.nonos.mesh.admin.rollout.ApprovalsJson;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.PublishScope;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Verifies approvals before an upload, and publishes their encrypted capsule. It does not move"
                + " the label.")
record StageApprovals(ReleaseService releases, RealmService realm) {

    @PostMapping("/rollouts/{name}/approvals")
    Mono<ApprovalJson> stageApprovals(
            @PathVariable String name,
            @RequestBody ApprovalsJson body,
            @RequestParam(name = "public", required = false) @Nullable Boolean wantsPublic,
            ServerHttpRequest request) {
        return ZoneCalls.call(() -> ReleaseMapper.of(releases.approvals()
                .stage(
                        ReleaseMapper.name(name),
                        MoveOptions.DEFAULT
                                .withApprovals(ReleaseMapper.texts(body.approvals()))
                                .by(PublishScope.tokenOf(request)),
                        ReleaseMapper.isPrivate(wantsPublic, realm))));
    }
}
