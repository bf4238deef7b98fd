package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.time.Duration;
import org.nonos.mesh.admin.zone.CancellationJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.owner.ShareAttempt;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Cancels the share, unless a mirror may already have all of it. Closing the share's"
                + " connection before its response has the same effect.")
record CancelShare(OwnerService owner, AttemptTable attempts) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @PostMapping("/shares/{id}/cancel")
    Mono<CancellationJson> cancelShare(@PathVariable String id) {
        ShareAttempt attempt = attempts.of(id);
        return ZoneCalls.call(() -> attempt.cancel() == ShareAttempt.Outcome.CANCELLED)
                .flatMap(undone -> ZoneCalls.call(() -> owner.awaitMirrors(attempt))
                        .timeout(TIMEOUT, Mono.just(false))
                        .map(confirmed -> new CancellationJson(undone, !undone, confirmed)));
    }
}
