package org.nonos.mesh.gateway.service.web.zone.owner;

import java.time.Duration;
import org.nonos.mesh.admin.zone.CancellationJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.nonos.mesh.gateway.zone.owner.ShareAttempt;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "stops or undoes that share; so does closing its connection before the answer")
record CancelShare(NodeRoles roles, AttemptTable attempts) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @PostMapping("/shares/{id}/cancel")
    Mono<CancellationJson> cancelShare(@PathVariable String id) {
        ShareAttempt attempt = attempts.of(id);
        return ZoneCalls.call(attempt::cancel)
                .flatMap(outcome -> ZoneCalls.call(() -> attempt.zone()
                                .map(zone -> ZoneMapper.placed(roles, zone)
                                        .warnings()
                                        .isEmpty())
                                .orElse(true))
                        .timeout(TIMEOUT, Mono.just(false))
                        .map(confirmed -> new CancellationJson(
                                outcome != ShareAttempt.Outcome.TOO_LATE,
                                outcome != ShareAttempt.Outcome.CANCELLED,
                                confirmed)));
    }
}
