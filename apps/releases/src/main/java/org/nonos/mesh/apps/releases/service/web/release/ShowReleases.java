package org.nonos.mesh.apps.releases.service.web.release;

import org.nonos.mesh.admin.rollout.ReleaseHistoryJson;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the revisions of a label, beginning with the oldest.", adminOnly = true)
record ShowReleases(ReleaseService releases) {
    @GetMapping("/rollouts/{name}/history")
    Mono<ReleaseHistoryJson> showReleases(@PathVariable String name) {
        return ZoneCalls.call(() -> {
            LabelName label = ReleaseMapper.name(name);
            ReleaseService.Listing listing = releases.history(label);
            return new ReleaseHistoryJson(
                    label.text(),
                    listing.retain(),
                    listing.entries().stream().map(ReleaseMapper::of).toList(),
                    releases.approvals().current(label).map(ReleaseMapper::of).orElse(null));
        });
    }
}
