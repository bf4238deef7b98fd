package org.nonos.mesh.gateway.service.web.zone.reader;

import org.nonos.mesh.admin.zone.NewsJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "waits up to half a minute for a later version")
record AwaitNews(NodeRoles roles) {

    @PostMapping("/reads/{id}/wait")
    Mono<NewsJson> awaitNews(@PathVariable String id) {
        return ZoneCalls.call(() -> roles.reads().awaitNews(roles.reads().require(id)))
                .map(newer -> new NewsJson(newer.orElse(false), newer.isPresent()));
    }
}
