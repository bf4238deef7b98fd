package org.nonos.mesh.apps.releases.service.web.release;

import java.util.List;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.rollout.RolloutJson;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Lists this node's labels that have had a release, each with its newest revision. It needs the admin token.",
        adminOnly = true)
record ListRollouts(ReleaseService releases) {
    @GetMapping("/rollouts")
    Mono<Page<RolloutJson>> listRollouts(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        return ZoneCalls.page(() -> releases.names().stream(), LabelName::text, limit, cursor)
                .flatMap(page ->
                        ZoneCalls.call(() -> new Page<>(describe(page.items()), page.nextCursor(), page.total())));
    }

    private List<RolloutJson> describe(List<LabelName> names) {
        return names.stream()
                .flatMap(name ->
                        releases.latest(name).map(it -> new RolloutJson(name.text(), ReleaseMapper.of(it))).stream())
                .toList();
    }
}
