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

@ApiEndpoint(summary = "Lets a site or seed that was restored from a backup take new versions again.")
record ConfirmFollow(FollowTable follows, FollowList list) {

    @PostMapping("/follows/{name}/confirm")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> confirmFollow(@PathVariable String name) {
        return ZoneCalls.run(() -> follows.confirm(FollowMapper.ownName(list, name)));
    }
}
