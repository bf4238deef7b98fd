package org.nonos.mesh.gateway.service.web.mesh;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.trust.TrustJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.web.SharedAnswer;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.gateway.service.web.trust.TrustMapper;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.local.discovery.RecordsRequest;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.gateway.LinkInfo;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.local.trust.TrustScore;
import reactor.core.publisher.Mono;

/** The nodes that this one knows, from links, discovery and trust together. The part of a layer that does not answer is left out, and a finding says so. */
final class MeshSnapshot {

    private static final TrustJson BANNED = new TrustJson("distrusted", 0, 0, true, 0);

    private MeshSnapshot() {}

    /**
     * Returns the linked, recorded or banned nodes in the order of their onion addresses, without this one.
     *
     * @param tolerated says after which failures of discovery the list may go without its records
     */
    static SharedAnswer<List<PeerJson>> peers(
            LayerCalls layers, ThisNode self, BanStore bans, Predicate<Throwable> tolerated) {
        return new SharedAnswer<>(Mono.defer(() -> ask(layers, self, bans, tolerated)));
    }

    private static Mono<List<PeerJson>> ask(
            LayerCalls layers, ThisNode self, BanStore bans, Predicate<Throwable> tolerated) {
        Mono<List<LinkInfo>> links = layers.gateway(GatewayGrpc.GatewayStub::links, Empty.getDefaultInstance())
                .map(answer -> answer.getLinksList())
                .onErrorReturn(List.of());
        Mono<List<NodeRecordView>> records = records(layers).onErrorReturn(tolerated, List.of());
        return Mono.zip(links, records, scores(layers))
                .map(parts -> merge(parts.getT1(), parts.getT2(), parts.getT3(), self, bans));
    }

    static Mono<List<NodeRecordView>> records(LayerCalls layers) {
        return layers.discovery(
                        DiscoveryGrpc.DiscoveryStub::records,
                        RecordsRequest.newBuilder().setBrief(true).build(),
                        LayerCalls.QUICK)
                .map(answer -> answer.getRecordsList());
    }

    static Mono<Map<ByteString, TrustScore>> scores(LayerCalls layers) {
        return layers.trust(TrustGrpc.TrustStub::scores, Empty.getDefaultInstance())
                .map(answer -> answer.getScoresList().stream()
                        .collect(Collectors.toMap(TrustScore::getNodeId, score -> score, (a, b) -> b)))
                .onErrorReturn(Map.of());
    }

    private static List<PeerJson> merge(
            List<LinkInfo> links,
            List<NodeRecordView> records,
            Map<ByteString, TrustScore> scores,
            ThisNode self,
            BanStore bans) {
        Map<String, PeerJson> peers = new TreeMap<>();
        Map<String, NodeRecordView> byOnion = new HashMap<>();
        for (NodeRecordView record : records) {
            String onion = Params.onion(record.getNodeId());
            if (!onion.isEmpty() && !onion.equals(self.onionAddress())) {
                byOnion.put(onion, record);
                peers.put(
                        onion,
                        PeerMapper.known(
                                onion,
                                record.getEndpointsList(),
                                record.getChannel(),
                                record.getHeardAtMillis(),
                                trust(scores, record.getNodeId())));
            }
        }
        for (LinkInfo link : links) {
            String onion = Params.onion(link.getLink().getNodeId());
            NodeRecordView record = byOnion.getOrDefault(onion, NodeRecordView.getDefaultInstance());
            List<String> endpoints = record.getEndpointsCount() > 0
                    ? record.getEndpointsList()
                    : link.getLink().getEndpointsList();
            peers.put(
                    onion,
                    PeerMapper.linked(
                            onion,
                            link,
                            List.copyOf(endpoints),
                            record.getChannel(),
                            record.getHeardAtMillis(),
                            trust(scores, link.getLink().getNodeId())));
        }
        // Discovery soon forgets a node that cannot link, and the trust layer may be down.
        bans.all().forEach(node -> peers.compute(node.onionAddress().text(), MeshSnapshot::banned));
        return new ArrayList<>(peers.values());
    }

    private static PeerJson banned(String onion, @Nullable PeerJson known) {
        if (known == null) {
            return PeerMapper.known(onion, List.of(), "", 0, BANNED);
        }
        return known.trust().banned()
                ? known
                : PeerMapper.known(onion, known.endpoints(), known.channel(), known.heardAtMillis(), BANNED);
    }

    private static TrustJson trust(Map<ByteString, TrustScore> scores, ByteString node) {
        TrustScore score = scores.get(node);
        return score == null ? TrustMapper.UNKNOWN : TrustMapper.of(score);
    }
}
