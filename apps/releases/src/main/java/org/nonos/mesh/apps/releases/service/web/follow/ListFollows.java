package org.nonos.mesh.apps.releases.service.web.follow;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.apps.releases.service.follow.FollowList;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Lists all follows with their wanted and running versions, on a single page. It includes the folders that running `mesh follow` commands write.")
record ListFollows(FollowList follows) {

    @GetMapping("/follows")
    Mono<Page<FollowJson>> listFollows() {
        return ZoneCalls.call(() -> Paging.of(follows.all()));
    }
}
