package org.nonos.mesh.gateway.service.web.follow;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.gateway.service.runtime.FollowedSites;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Lists the labels that this node follows, with their wanted and running versions, on a"
                + " single page.")
record ListFollows(FollowTable follows, FollowedSites sites) {

    @GetMapping("/follows")
    Mono<Page<FollowJson>> listFollows() {
        return ZoneCalls.call(() -> Paging.of(follows.statuses().stream()
                .map(it -> FollowMapper.of(it, sites))
                .toList()));
    }
}
