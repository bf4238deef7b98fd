package org.nonos.mesh.gateway.service.web.zone.reader;

import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.ReaderService;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "its progress, and why a download broke off; admin token only", adminOnly = true)
record ShowRead(ReaderService reader) {

    @GetMapping("/reads/{id}")
    Mono<ReadJson> showRead(@PathVariable String id) {
        return ZoneCalls.call(
                () -> ReadMapper.of(reader.reads().require(id), reader.reads().confirmedTimeMillis()));
    }
}
