package org.nonos.mesh.gateway.service.web.service;

import org.nonos.mesh.admin.expose.ServiceJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Serves a service again that was restored from a backup.")
record ConfirmService(ExposeHandler services) {

    @PostMapping("/services/{id}/confirm")
    Mono<ServiceJson> confirmService(@PathVariable String id) {
        return Blocking.call(() -> ServiceMapper.after(services.confirm(Params.word(id))));
    }
}
