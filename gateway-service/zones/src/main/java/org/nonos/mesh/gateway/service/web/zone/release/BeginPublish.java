package org.nonos.mesh.gateway.service.web.zone.release;

import org.nonos.mesh.admin.rollout.PublishTicketJson;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.ReleaseService;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Begins a publish under a label. The ticket orders it among the label's other changes.")
record BeginPublish(ReleaseService releases, RealmService realm) {
    @PostMapping("/rollouts/{name}/begin")
    Mono<PublishTicketJson> beginPublish(@PathVariable String name) {
        return ZoneCalls.call(() -> releases.begin(ReleaseMapper.name(name)))
                .map(it -> new PublishTicketJson(
                        it.ticket(), it.capsuleName().orElse(null), realm.isClosed(), it.needsApprovals()));
    }
}
