package org.nonos.mesh.gateway.service.web.service;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

@ApiEndpoint(summary = "Stops exposing the service.")
final class RemoveService {

    private final ExposeHandler services;

    RemoveService(ExposeHandler services) {
        this.services = services;
    }

    @DeleteMapping("/services/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> remove(@PathVariable String id) {
        return Mono.fromCallable(() -> services.remove(Params.word(id)))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(known -> known
                        ? Mono.empty()
                        : Mono.error(CallFailure.notFound(
                                ErrorCodes.NO_SUCH_SERVICE,
                                "This node exposes no service with that id. Run mesh expose to list the services.")));
    }
}
