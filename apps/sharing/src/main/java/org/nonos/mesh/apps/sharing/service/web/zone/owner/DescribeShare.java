package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Sets what a zone will remember if the share whose `Mesh-Share` header has this id"
                + " succeeds. Call it before that share.")
@Import(AttemptTable.class)
record DescribeShare(AttemptTable attempts) {

    @PutMapping("/shares/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> describeShare(@PathVariable String id, @RequestBody SourceJson body) {
        return ZoneCalls.run(() -> attempts.of(id).from(ZoneMapper.source(body)));
    }
}
