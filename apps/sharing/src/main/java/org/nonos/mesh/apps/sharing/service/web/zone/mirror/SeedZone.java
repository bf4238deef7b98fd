package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.MirroredZoneJson;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Fetches a zone, and serves it and its later versions publicly from this node.")
record SeedZone(MirrorService mirror) {

    @PostMapping("/seeds")
    @ResponseStatus(HttpStatus.ACCEPTED)
    Mono<MirroredZoneJson> seedZone(
            @RequestParam(required = false) @Nullable Long quotaBytes, @RequestBody TargetJson body) {
        return ZoneCalls.call(() -> MirrorMapper.of(mirror.seed(
                ZoneCalls.text(body), Optional.ofNullable(quotaBytes).map(MirrorMapper::quota))));
    }
}
