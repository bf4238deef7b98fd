package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.nonos.mesh.admin.zone.NewsJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.kit.boot.MeteredDefaults;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Waits up to 30 seconds for a later version.")
record AwaitNews(ReaderService reader, Environment environment) {

    @PostMapping("/reads/{id}/wait")
    Mono<NewsJson> awaitNews(@PathVariable String id) {
        return ZoneCalls.call(() -> reader.reads().awaitNews(reader.reads().require(id)))
                .map(newer ->
                        new NewsJson(newer.orElse(false), newer.isPresent(), MeteredDefaults.isMetered(environment)));
    }
}
