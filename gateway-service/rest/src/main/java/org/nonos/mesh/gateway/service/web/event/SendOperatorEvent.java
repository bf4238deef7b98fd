package org.nonos.mesh.gateway.service.web.event;

import org.nonos.mesh.admin.event.NewOperatorEventJson;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.gateway.service.event.OperatorEventService;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Caller;
import org.nonos.mesh.gateway.service.web.IdempotencyFilter;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Signs an operator event with this node's key, and sends it to all nodes.")
final class SendOperatorEvent {
    private final OperatorEventService events;
    private final SecretGuard secrets;

    SendOperatorEvent(OperatorEventService events, SecretGuard secrets) {
        this.events = events;
        this.secrets = secrets;
    }

    @PostMapping("/operator-events")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<OperatorEventJson> send(@RequestBody NewOperatorEventJson asked, ServerHttpRequest request) {
        OperatorEvent event = events.sign(OperatorEventChecks.type(asked), OperatorEventChecks.attributes(asked));
        Caller.guardFor(request, secrets).check("The event", event.encode());
        return events.send(event, IdempotencyFilter.keyOf(request)).doOnNext(sent -> {
            if (!sent.eventId().equals(event.id().hex())) {
                IdempotencyFilter.markReplayed(request);
            }
        });
    }
}
