package org.nonos.mesh.apps.releases.service.web.follow;

import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.service.follow.FollowList;
import org.nonos.mesh.apps.releases.service.follow.FollowMetrics;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Ends a follow, stops its site and releases its versions. The status is 409 `conflict`"
                + " if the settings declare this follow, and `in-use` if a command runs it.")
record StopFollow(FollowTable follows, FollowList list, FollowMetrics metrics) {

    @DeleteMapping("/follows/{name}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> stopFollow(@PathVariable String name) {
        return ZoneCalls.run(() -> {
            follows.remove(FollowMapper.ownName(list, name));
            metrics.refresh();
        });
    }
}
