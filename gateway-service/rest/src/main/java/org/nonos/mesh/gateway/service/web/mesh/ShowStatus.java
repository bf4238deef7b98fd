package org.nonos.mesh.gateway.service.web.mesh;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.admin.node.RootsJson;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.gateway.service.web.state.RootsMapper;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the status of the whole node. It waits up to one second for a layer that is"
                + " down, and ten seconds for a busy one.")
final class ShowStatus {

    private static final Empty EMPTY = Empty.getDefaultInstance();

    private final LayerCalls layers;
    private final ThisNode self;

    ShowStatus(LayerCalls layers, ThisNode self) {
        this.layers = layers;
        this.self = self;
    }

    @GetMapping("/status")
    Mono<StatusJson> status() {
        Mono<List<LayerJson>> all = Flux.fromIterable(Arrays.asList(Layer.values()))
                .flatMapSequential(layer -> status(layer)
                        .map(status -> LayerMapper.up(layer, status))
                        .onErrorResume(e -> Mono.just(missing(layer, e))))
                .collectList();
        Mono<Optional<RootsJson>> roots = layers.state(StateGrpc.StateStub::roots, EMPTY, LayerCalls.QUICK)
                .map(answer -> Optional.of(RootsMapper.of(answer)))
                .onErrorReturn(Optional.empty());
        return Mono.zip(all, roots, MeshSnapshot.peers(layers, self)).map(parts -> {
            int linked = (int) parts.getT3().stream().filter(PeerJson::linked).count();
            return new StatusJson(
                    self.nodeId().key().hex(),
                    self.onionAddress(),
                    self.version(),
                    self.realm(),
                    self.cycle(),
                    self.uptimeSeconds(),
                    linked,
                    parts.getT3().size(),
                    parts.getT1(),
                    parts.getT2().orElse(null),
                    anonymity(parts.getT1()));
        });
    }

    private Mono<LayerStatus> status(Layer layer) {
        return switch (layer) {
            case GATEWAY -> layers.gateway(GatewayGrpc.GatewayStub::status, EMPTY);
            case DISCOVERY -> layers.discovery(DiscoveryGrpc.DiscoveryStub::status, EMPTY, LayerCalls.QUICK);
            case TRUST -> layers.trust(TrustGrpc.TrustStub::status, EMPTY);
            case ROUTING -> layers.routing(RoutingGrpc.RoutingStub::status, EMPTY);
            case GOSSIP -> layers.gossip(GossipGrpc.GossipStub::status, EMPTY);
            case STATE -> layers.state(StateGrpc.StateStub::status, EMPTY, LayerCalls.QUICK);
        };
    }

    private static LayerJson missing(Layer layer, Throwable failure) {
        return CallFailure.of(failure).isBusy() ? LayerMapper.busy(layer) : LayerMapper.down(layer);
    }

    /** In routing's words: those of the weakest circuit that stands, or what one would be like. */
    private static String anonymity(List<LayerJson> layers) {
        return layers.stream()
                .filter(layer -> layer.name().equals(Layer.ROUTING.id()))
                .map(layer -> layer.facts().get("anonymity"))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("unknown: the routing layer does not answer");
    }
}
