package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.admin.node.RootsJson;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.SharedAnswer;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.gateway.service.web.health.HealthReport;
import org.nonos.mesh.gateway.service.web.health.HealthService;
import org.nonos.mesh.gateway.service.web.state.RootsMapper;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the status of the whole node. It waits up to one second for a layer that is"
                + " down, and ten seconds for a busy one.")
final class ShowStatus {

    private static final Empty EMPTY = Empty.getDefaultInstance();

    private final LayerCalls layers;
    private final ThisNode self;
    private final SharedAnswer<List<PeerJson>> knownPeers;
    private final HealthService health;
    private final RealmService realm;

    ShowStatus(LayerCalls layers, ThisNode self, HealthService health, RealmService realm, BanStore bans) {
        this.realm = realm;
        this.health = health;
        this.layers = layers;
        this.self = self;
        this.knownPeers = MeshSnapshot.peers(layers, self, bans, _ -> true);
    }

    @GetMapping("/status")
    Mono<StatusJson> status() {
        Mono<HealthReport> all = health.report(LayerCalls.QUICK);
        Mono<Optional<RootsJson>> roots = layers.state(StateGrpc.StateStub::roots, EMPTY, LayerCalls.QUICK)
                .map(answer -> Optional.of(RootsMapper.of(answer)))
                .onErrorReturn(Optional.empty());
        return Mono.zip(all, roots, knownPeers.get()).map(parts -> {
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
                    parts.getT1().layers(),
                    parts.getT2().orElse(null),
                    anonymity(parts.getT1().layers()),
                    parts.getT1().processes(),
                    parts.getT1().disks(),
                    realm.isClosed());
        });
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
