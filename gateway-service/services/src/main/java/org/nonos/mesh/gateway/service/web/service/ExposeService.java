package org.nonos.mesh.gateway.service.web.service;

import java.util.List;
import java.util.Objects;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.expose.NewServiceJson;
import org.nonos.mesh.admin.expose.ServiceJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.routing.AnonymityView;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

@ApiEndpoint(
        summary = "Makes 127.0.0.1:`targetPort` reachable in the mesh as `port` (80 by default). Only the"
                + " given `clients` can reach it, or everyone if none are given. A hidden address is refused if the mesh"
                + " cannot hide its host, unless `reducedAnonymity` is true.")
final class ExposeService {

    private static final int STANDARD_PORT = 80;

    private final ExposeHandler services;
    private final LayerCalls layers;

    ExposeService(ExposeHandler services, LayerCalls layers) {
        this.layers = layers;
        this.services = services;
    }

    @PostMapping("/services")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<ServiceJson> add(@RequestBody NewServiceJson asked) {
        int target = Objects.requireNonNullElse(asked.targetPort(), 0);
        int port = Objects.requireNonNullElse(asked.port(), STANDARD_PORT);
        boolean atNode = Objects.requireNonNullElse(asked.atNode(), false);
        List<Bytes32> clients = asked.clients() == null ? List.of() : ClientKeys.of(asked.clients());
        Runnable requireHiding =
                atNode || Objects.requireNonNullElse(asked.reducedAnonymity(), false) ? () -> {} : this::requireHiding;
        return Mono.fromCallable(() -> ServiceMapper.after(services.add(
                        atNode,
                        port,
                        Objects.requireNonNullElse(asked.targetHost(), ""),
                        target,
                        clients,
                        requireHiding)))
                .subscribeOn(Schedulers.boundedElastic());
    }

    private void requireHiding() {
        AnonymityView mesh = RoutingGrpc.newBlockingStub(layers.channel(Layer.ROUTING))
                .withDeadlineAfter(LayerCalls.QUICK)
                .anonymity(Empty.getDefaultInstance());
        if (!mesh.getHidesHosts()) {
            throw CallFailure.conflict(
                    ErrorCodes.HOST_NOT_HIDDEN,
                    "This mesh of " + Plurals.count(mesh.getNodes(), "node")
                            + " cannot hide the service's host, which takes five nodes and paths with"
                            + " two relays. Wait for more nodes, or accept that visitors can identify this node with --reduced-anonymity (reducedAnonymity over REST).");
        }
    }
}
