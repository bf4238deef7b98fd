package org.nonos.mesh.apps.releases.service.web.follow;

import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.NewFollowJson;
import org.nonos.mesh.apps.releases.follow.FollowStatus;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.service.follow.FollowList;
import org.nonos.mesh.apps.releases.service.follow.FollowMetrics;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Starts following a label, or replaces the options of the follow, and responds once the"
                        + " label has been read. A follow keeps its link unless `link` gives another, and its requirement unless `require` names another or `dropRequire` is true. The status is 409 `conflict` if the settings declare this follow.")
record PutFollow(FollowTable follows, FollowList list, FollowMetrics metrics) {

    @PutMapping("/follows/{name}")
    Mono<FollowJson> putFollow(@PathVariable String name, @RequestBody NewFollowJson body) {
        return ZoneCalls.call(() -> {
            FollowStatus status = follows.put(FollowMapper.spec(name, body), Boolean.TRUE.equals(body.dropRequire()));
            metrics.refresh();
            return list.describe(status);
        });
    }
}
