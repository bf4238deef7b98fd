package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Replaces the remembered paths and exclusions, starting with the next version.")
record SetSource(OwnerService owner) {

    @PutMapping("/sources/{name}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> setSource(@PathVariable String name, @RequestBody SourceJson body) {
        return ZoneCalls.run(() -> owner.setSource(name, ZoneMapper.source(body)));
    }
}
