package org.nonos.mesh.apps.releases.service.web.release;

import java.util.Objects;
import org.nonos.mesh.admin.rollout.LabelMoveJson;
import org.nonos.mesh.admin.rollout.NewReleaseJson;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.PublishScope;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Points a label at a capsule that was uploaded for it. The zone is created if its name is new.")
record AddRelease(ReleaseService releases) {
    @PostMapping("/rollouts/{name}/releases")
    Mono<LabelMoveJson> addRelease(
            @PathVariable String name, @RequestBody NewReleaseJson body, ServerHttpRequest request) {
        Bytes32 capsule = Params.capsule(Objects.requireNonNullElse(body.capsuleId(), ""));
        return ReleaseMapper.move(
                name,
                () -> ReleaseMapper.options(body.retain(), body.allowShrink(), body.allowOlder(), false)
                        .withApprovals(ReleaseMapper.texts(body.approvals()))
                        .by(PublishScope.tokenOf(request))
                        .retrying(body.retry()),
                body.noPatches(),
                (label, options) -> releases.release(label, capsule, options));
    }
}
