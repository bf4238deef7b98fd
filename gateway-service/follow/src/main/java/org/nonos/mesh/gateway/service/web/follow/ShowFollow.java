package org.nonos.mesh.gateway.service.web.follow;

import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.gateway.service.runtime.FollowedSites;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns one follow. Its name is LABEL.ZONE.")
record ShowFollow(FollowTable follows, FollowedSites sites) {

    @GetMapping("/follows/{name}")
    Mono<FollowJson> showFollow(@PathVariable String name) {
        return ZoneCalls.call(() -> FollowMapper.of(follows.status(FollowMapper.name(name)), sites));
    }
}
