package org.nonos.mesh.gateway.service.web.event;

import com.google.protobuf.ByteString;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.event.NewOperatorEventJson;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.event.OperatorEventService;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.gossip.ItemKind;
import org.nonos.mesh.local.gossip.PublishResponse;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Signs an operator event with this node's key, and sends it to all nodes.")
final class SendOperatorEvent {
    private final OperatorEventService events;
    private final LayerCalls layers;
    private final SecretGuard secrets;

    SendOperatorEvent(OperatorEventService events, LayerCalls layers, SecretGuard secrets) {
        this.events = events;
        this.layers = layers;
        this.secrets = secrets;
    }

    @PostMapping("/operator-events")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<OperatorEventJson> send(@RequestBody NewOperatorEventJson asked) {
        OperatorEvent event = events.sign(OperatorEventChecks.type(asked), OperatorEventChecks.attributes(asked));
        secrets.check("The event", event.encode());
        GossipItem item = GossipItem.newBuilder()
                .setKind(ItemKind.OPERATOR_EVENT_ITEM)
                .setPayload(ByteString.copyFrom(event.encode()))
                .build();
        return layers.gossip(GossipGrpc.GossipStub::publish, item, LayerCalls.LONG)
                .flatMap(answer -> Blocking.call(() -> sent(event, answer)));
    }

    private OperatorEventJson sent(OperatorEvent event, PublishResponse answer) {
        if (!answer.getRefused().isEmpty()) {
            throw CallFailure.conflict(
                    ErrorCodes.CONFLICT,
                    "The event was not sent, because gossip refused it: " + answer.getRefused() + ".");
        }
        events.keep(event);
        return OperatorEventMapper.of(event, event.atMillis(), event.issuer(), true);
    }
}
