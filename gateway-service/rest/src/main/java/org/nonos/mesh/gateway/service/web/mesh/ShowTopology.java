package org.nonos.mesh.gateway.service.web.mesh;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.peer.EdgeJson;
import org.nonos.mesh.admin.peer.NodeJson;
import org.nonos.mesh.admin.peer.PathJson;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.peer.TopologyJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.SharedAnswer;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.gateway.service.web.capsule.TransferMapper;
import org.nonos.mesh.gateway.service.web.trust.TrustMapper;
import org.nonos.mesh.local.routing.EdgeView;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.trust.TrustScore;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns the map of the network that the web page draws. Unavailable information is left"
                + " out and causes no error.")
final class ShowTopology {

    private static final int MAX_NODES = 500;
    private static final int MAX_EDGES = 2_000;
    private static final Empty EMPTY = Empty.getDefaultInstance();

    private final LayerCalls layers;
    private final ThisNode self;
    private final SharedAnswer<List<PeerJson>> knownPeers;

    ShowTopology(LayerCalls layers, ThisNode self, BanStore bans) {
        this.layers = layers;
        this.self = self;
        this.knownPeers = MeshSnapshot.peers(layers, self, bans, _ -> true);
    }

    static EdgeJson toEdge(EdgeView edge) {
        return new EdgeJson(
                Params.onion(edge.getA()), Params.onion(edge.getB()), edge.getBothSigned(), edge.getRttMicros());
    }

    @GetMapping("/topology")
    Mono<TopologyJson> topology() {
        Mono<List<EdgeJson>> edges = layers.routing(RoutingGrpc.RoutingStub::topology, EMPTY)
                .map(answer -> answer.getEdgesList().stream()
                        .limit(MAX_EDGES)
                        .map(ShowTopology::toEdge)
                        .toList())
                .onErrorReturn(List.of());
        Mono<List<PathJson>> circuits = layers.routing(RoutingGrpc.RoutingStub::circuits, EMPTY)
                .map(answer -> answer.getCircuitsList().stream()
                        .map(CircuitMapper::of)
                        .map(circuit -> new PathJson(circuit.path(), circuit.state(), circuit.postQuantum()))
                        .toList())
                .onErrorReturn(List.of());
        Mono<List<TransferJson>> transfers = layers.state(StateGrpc.StateStub::transfers, EMPTY, LayerCalls.QUICK)
                .map(answer -> answer.getTransfersList().stream()
                        .map(TransferMapper::of)
                        .limit(Params.MAX_LIMIT)
                        .toList())
                .onErrorReturn(List.of());
        return Mono.zip(knownPeers.get(), edges, circuits, transfers)
                .map(parts -> new TopologyJson(
                        self.onionAddress(),
                        nodes(parts.getT1()),
                        withOwnLinks(parts.getT2(), parts.getT1()),
                        parts.getT3(),
                        parts.getT4()));
    }

    private List<NodeJson> nodes(List<PeerJson> peers) {
        List<NodeJson> nodes = new ArrayList<>();
        nodes.add(new NodeJson(
                self.onionAddress(),
                self.nodeId().shortName(),
                false,
                TrustMapper.of(TrustScore.getDefaultInstance()),
                true));
        peers.stream()
                .sorted(Comparator.comparing((PeerJson peer) -> !peer.linked()))
                .limit(MAX_NODES)
                .map(peer -> new NodeJson(peer.onionAddress(), peer.shortName(), peer.linked(), peer.trust(), false))
                .forEach(nodes::add);
        return nodes;
    }

    /** A link that stands is drawn even before both ends have signed for it. */
    private List<EdgeJson> withOwnLinks(List<EdgeJson> signed, List<PeerJson> peers) {
        List<EdgeJson> edges = new ArrayList<>(signed);
        String own = self.onionAddress();
        Set<String> drawn = signed.stream()
                .filter(edge -> edge.a().equals(own) || edge.b().equals(own))
                .map(edge -> edge.a().equals(own) ? edge.b() : edge.a())
                .collect(Collectors.toSet());
        for (PeerJson peer : peers) {
            if (peer.linked() && !drawn.contains(peer.onionAddress())) {
                Double rtt = peer.rttMillis();
                edges.add(new EdgeJson(own, peer.onionAddress(), false, rtt == null ? 0 : (int) (rtt * 1000)));
            }
        }
        return edges;
    }
}
