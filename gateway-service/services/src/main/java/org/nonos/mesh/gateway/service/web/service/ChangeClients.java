package org.nonos.mesh.gateway.service.web.service;

import java.util.List;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.expose.ClientsJson;
import org.nonos.mesh.admin.expose.ServiceJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

@ApiEndpoint(summary = "Sets which clients may find the service from now on. An empty list opens it to everyone.")
final class ChangeClients {

    private final ExposeHandler services;

    ChangeClients(ExposeHandler services) {
        this.services = services;
    }

    @PutMapping("/services/{id}/clients")
    Mono<ServiceJson> clients(@PathVariable String id, @RequestBody ClientsJson asked) {
        if (asked.clients() == null) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "List the clients that may use the service: {\"clients\": [\"KEY\"]}, or {\"clients\":"
                            + " []} for everyone.");
        }
        List<Bytes32> keys = ClientKeys.of(asked.clients());
        return Mono.fromCallable(() -> ServiceMapper.after(services.clients(Params.word(id), keys)))
                .subscribeOn(Schedulers.boundedElastic());
    }
}
