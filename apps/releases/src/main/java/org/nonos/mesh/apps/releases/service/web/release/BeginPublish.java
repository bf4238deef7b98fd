package org.nonos.mesh.apps.releases.service.web.release;

import org.nonos.mesh.admin.rollout.PublishTicketJson;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.releases.node.RolloutOutcomes;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Begins a publish under a label. The ticket orders it among the label's other changes.")
record BeginPublish(
        ReleaseService releases,
        RolloutOutcomes outcomes,
        RealmService realm,
        MeshProperties mesh,
        ZoneContext context) {
    @PostMapping("/rollouts/{name}/begin")
    Mono<PublishTicketJson> beginPublish(@PathVariable String name) {
        return ZoneCalls.call(() -> begin(ReleaseMapper.name(name)))
                .map(it -> new PublishTicketJson(
                        it.ticket(),
                        it.capsuleName().orElse(null),
                        realm.isClosed(),
                        it.needsApprovals(),
                        it.failed().map(Bytes32::hex).orElse(null),
                        untilNextCycleMillis()));
    }

    /** The ticket is taken before the reports are read, so that a slow reading cannot change the order of two publishes. */
    private ReleaseService.Beginning begin(LabelName label) {
        ReleaseService.Beginning first = releases.begin(label);
        return outcomes.refreshIfUnsettled(label)
                ? new ReleaseService.Beginning(
                        first.ticket(),
                        first.capsuleName(),
                        first.needsApprovals(),
                        releases.begin(label).failed())
                : first;
    }

    private long untilNextCycleMillis() {
        long nowMillis = context.nowMillis();
        return mesh.cycles().startMillis(mesh.cycles().cycleAt(nowMillis) + 1) - nowMillis;
    }
}
