package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Deletes a seeded zone.")
record StopSeeding(MirrorService mirror) {

    @PostMapping("/seeds/remove")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> stopSeeding(@RequestBody TargetJson body) {
        return ZoneCalls.run(() -> mirror.stopSeeding(ZoneCalls.text(body)));
    }
}
