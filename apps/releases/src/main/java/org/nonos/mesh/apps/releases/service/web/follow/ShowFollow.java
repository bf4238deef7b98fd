package org.nonos.mesh.apps.releases.service.web.follow;

import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.apps.releases.service.follow.FollowList;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Returns one follow. Its name is LABEL.ZONE.")
record ShowFollow(FollowList follows) {

    @GetMapping("/follows/{name}")
    Mono<FollowJson> showFollow(@PathVariable String name) {
        return ZoneCalls.call(() -> FollowMapper.find(follows, name));
    }
}
