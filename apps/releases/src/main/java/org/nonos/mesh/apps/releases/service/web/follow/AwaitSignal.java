package org.nonos.mesh.apps.releases.service.web.follow;

import org.nonos.mesh.admin.follow.SignalJson;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.apps.releases.signal.FolderSignals;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Waits up to 30 seconds for a signal that a label of this name's zone has moved, and asks no"
                + " other node.")
record AwaitSignal(FolderSignals signals) {

    @PostMapping("/follows/signals/wait")
    Mono<SignalJson> awaitSignal(@RequestParam(defaultValue = "0") long after, @RequestBody TargetJson body) {
        return ZoneCalls.call(() -> signals.await(ZoneCalls.text(body), after))
                .map(cursor -> new SignalJson(cursor.isPresent(), cursor.orElse(after)));
    }
}
