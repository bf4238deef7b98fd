package org.nonos.mesh.admin.node;

import java.util.List;

/**
 * Describes one lane. The counts are of items since the layer's start.
 *
 * @param number is the value of the label {@code lane} in the metrics
 * @param weight is the lane's share of a busy link
 * @param queuedBytes wait to be sent
 */
public record GossipLaneJson(
        int number,
        String name,
        List<String> kinds,
        int weight,
        long queuedBytes,
        long received,
        long duplicates,
        long refused) {}
