package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Revokes a grant, so that nothing more is stored under it. Its zones stay until they"
                + " expire, unless `purge=true`.")
record RevokeGrant(MirrorService mirror) {

    @DeleteMapping("/mirror/grants/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> revokeGrant(@PathVariable String id, @RequestParam(defaultValue = "false") boolean purge) {
        return ZoneCalls.run(() -> mirror.revoke(MirrorMapper.grant(mirror, id), purge));
    }
}
