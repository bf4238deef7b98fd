package org.nonos.mesh.gossip.service;

import com.google.protobuf.ByteString;
import java.util.stream.Stream;
import org.nonos.mesh.gossip.GossipEffect;
import org.nonos.mesh.gossip.GossipSnapshot;
import org.nonos.mesh.local.gossip.GossipView;
import org.nonos.mesh.protocol.layer.GossipKind;

/** Joins the core's snapshot with the counters of the metrics, for the local API. */
final class GossipViews {
    private GossipViews() {}

    static GossipView of(GossipSnapshot snapshot, GossipMetrics metrics) {
        GossipView.Builder view = GossipView.newBuilder()
                .setPendingItems(snapshot.pendingItems())
                .setQueuedReceipts(snapshot.queuedReceipts())
                .setWantedItems(snapshot.wantedItems());
        for (GossipSnapshot.Lane lane : snapshot.lanes()) {
            view.addLanes(GossipView.Lane.newBuilder()
                    .setNumber(lane.number())
                    .setName(lane.name())
                    .setWeight(lane.weight())
                    .setQueuedBytes(lane.queuedBytes())
                    .addAllKinds(Stream.of(GossipKind.values())
                            .filter(it -> it.lane() == lane.number())
                            .map(GossipMetrics::name)
                            .toList())
                    .setReceived(metrics.total(GossipEffect.Counter.RECEIVED, lane.number()))
                    .setDuplicates(metrics.total(GossipEffect.Counter.DUPLICATE, lane.number()))
                    .setRefused(metrics.total(GossipEffect.Counter.REFUSED, lane.number())));
        }
        for (GossipSnapshot.Peer peer : snapshot.peers()) {
            view.addPeers(GossipView.Peer.newBuilder()
                    .setNodeId(ByteString.copyFrom(peer.node().toArray()))
                    .setTier(peer.tier())
                    .setFast(peer.fast())
                    .setDelayMillis(peer.delayMillis())
                    .setReason(peer.reason())
                    .setEager(peer.eager())
                    .setQueuedBytes(peer.queuedBytes())
                    .setBackoffMillis(peer.backoffMillis()));
        }
        return view.build();
    }
}
