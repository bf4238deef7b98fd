package org.nonos.mesh.apps.releases.service.web.release;

import java.util.Optional;
import org.nonos.mesh.admin.rollout.ApprovalBasisJson;
import org.nonos.mesh.apps.releases.node.LabelApprovals;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns what a request for approval must name. The zone is created if its name is new.")
record BeginApproval(ReleaseService releases) {

    @PostMapping("/rollouts/{name}/approval-requests")
    Mono<ApprovalBasisJson> beginApproval(@PathVariable String name) {
        return ZoneCalls.call(() -> {
            LabelName label = ReleaseMapper.name(name);
            Optional<String> capsuleName = releases.begin(label).capsuleName();
            LabelApprovals.Basis basis = releases.approvals().beginRequest(label);
            return new ApprovalBasisJson(
                    ZoneCalls.idOf(basis.zone()),
                    basis.zoneCreated(),
                    basis.requestedAtMillis(),
                    capsuleName.orElse(null),
                    basis.current()
                            .map(it -> it.approvals().chain().newest().name())
                            .orElse(null));
        });
    }
}
