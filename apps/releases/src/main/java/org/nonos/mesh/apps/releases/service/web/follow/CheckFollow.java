package org.nonos.mesh.apps.releases.service.web.follow;

import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.service.follow.FollowList;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Reads the label now, and retries a version that has failed.")
record CheckFollow(FollowTable follows, FollowList list) {

    @PostMapping("/follows/{name}/check")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> checkFollow(@PathVariable String name) {
        return ZoneCalls.run(() -> follows.check(FollowMapper.ownName(list, name)));
    }
}
