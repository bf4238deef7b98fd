package org.nonos.mesh.apps.releases.service.web.release;

import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.rollout.PlannedReleaseJson;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.releases.label.ReleaseStore;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.capsule.UploadRoom;
import org.nonos.mesh.rollout.follow.LabelName;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Checks a release before its upload. If room is short, the node deletes the releases that this one"
                + " would prune.")
record CheckRelease(ReleaseService releases, UploadRoom room) {
    @PostMapping("/rollouts/{name}/check")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> checkRelease(
            @PathVariable String name, @RequestBody PlannedReleaseJson body, ServerWebExchange exchange) {
        Optional<Long> bytes = Optional.ofNullable(body.bytes());
        Optional<Integer> files = Optional.ofNullable(body.files());
        if (bytes.orElse(0L) < 0 || files.orElse(0) < 0) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "bytes and files must be 0 or more.");
        }
        return ZoneCalls.run(() -> {
            LabelName label = ReleaseMapper.name(name);
            Optional<Long> ticket = Optional.ofNullable(body.ticket());
            MoveOptions options = ReleaseMapper.options(body.retain(), body.allowShrink(), body.allowOlder(), false);
            releases.check(label, ticket, files.orElse(ReleaseStore.UNCOUNTED), options);
            Optional<String> shortage = releases.makeRoom(
                    label, ticket, bytes, options.retain(), new CallerRoom(room, exchange.getRequest()));
            if (shortage.isPresent() && bytes.isPresent()) {
                throw new ZoneFailure(
                        ZoneFailure.Reason.NO_ROOM,
                        shortage.get() + " With --retain N, the label keeps only its last N releases.");
            }
        });
    }
}
