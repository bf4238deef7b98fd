package org.nonos.mesh.admin.node;

import java.util.List;

/**
 * Describes gossip's lanes, queues and links.
 *
 * @param pendingItems have arrived, and wait for their delay or their verification
 * @param queuedReceipts wait for a verifier
 * @param wantedItems were announced, and have not arrived yet
 */
public record GossipJson(
        List<GossipLaneJson> lanes,
        List<GossipPeerJson> peers,
        int pendingItems,
        int queuedReceipts,
        int wantedItems) {}
