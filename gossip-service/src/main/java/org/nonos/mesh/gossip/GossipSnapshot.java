package org.nonos.mesh.gossip;

import java.util.List;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Describes gossip's queues and links for the operator. It names no item, and does not say which items are this node's own.
 *
 * @param lanes are in the order of their numbers
 */
public record GossipSnapshot(
        List<Lane> lanes, List<Peer> peers, int pendingItems, int queuedReceipts, int wantedItems) {
    private static final List<String> LANE_NAMES = List.of("proofs", "manifests", "evidence", "routes");

    /** Describes one lane, with the bytes that wait in it for all peers together. */
    public record Lane(int number, String name, int weight, long queuedBytes) {}

    /**
     * Describes one link.
     *
     * @param eager whether the peer pushes whole items; otherwise this node has asked it only to announce them
     * @param backoffMillis is how much longer the peer's announcements are ignored, because it has withheld items
     */
    public record Peer(
            NodeId node,
            int tier,
            boolean fast,
            long delayMillis,
            String reason,
            boolean eager,
            long queuedBytes,
            long backoffMillis) {}

    static GossipSnapshot of(Peers peers, TrustView trust, PendingItems pending, Wants wants, long nowMillis) {
        return new GossipSnapshot(
                IntStream.range(0, WeightedLanes.LANES)
                        .mapToObj(lane -> new Lane(
                                lane,
                                LANE_NAMES.get(lane),
                                WeightedLanes.weight(lane),
                                peers.all().stream()
                                        .mapToLong(it -> it.queue.bytes(lane))
                                        .sum()))
                        .toList(),
                peers.all().stream()
                        .map(it -> new Peer(
                                it.id,
                                trust.tier(it.id),
                                trust.hasFastLane(it.id),
                                trust.hasFastLane(it.id) ? 0 : trust.delayMillis(it.id),
                                trust.reasonForDelay(it.id, nowMillis),
                                !it.chokedByUs,
                                it.queue.bytes(),
                                it.isMuted(nowMillis) ? it.mutedUntilMillis - nowMillis : 0))
                        .toList(),
                pending.count(),
                pending.queuedReceipts(),
                wants.count());
    }
}
