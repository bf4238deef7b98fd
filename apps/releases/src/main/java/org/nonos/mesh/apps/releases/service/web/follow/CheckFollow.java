package org.nonos.mesh.apps.releases.service.web.follow;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.apps.releases.follow.AllFollows;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.service.follow.FollowList;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Has each site, seed and folder of this name read its label now, and retry a version that has failed.")
record CheckFollow(AllFollows follows, FollowList list) {

    @PostMapping("/follows/{name}/check")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> checkFollow(@PathVariable String name) {
        return ZoneCalls.run(() -> {
            String text =
                    LabelName.parse(name).asOptional().map(LabelName::text).orElse(name);
            if (!follows.check(text)) {
                FollowJson idle = FollowMapper.find(list, name);
                throw idle.jobId() == null
                        ? CallFailure.conflict(ErrorCodes.NEEDS_SETTING, FollowTable.DORMANT)
                        : CallFailure.conflict(
                                ErrorCodes.FOLLOW_BLOCKED,
                                "The command that writes " + idle.name()
                                        + " to a folder no longer runs; start it again.");
            }
        });
    }
}
