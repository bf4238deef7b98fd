package org.nonos.mesh.admin.node;

/**
 * Describes how gossip treats one linked peer.
 *
 * @param delayMillis is how long an item from this peer waits; it is 0 in the fast lane, although a stranger's lane has a limited rate
 * @param reason explains that delay
 * @param eager whether the peer pushes whole items; otherwise it only announces them, which avoids duplicates
 * @param backoffMillis is how much longer its announcements are ignored because it has withheld items; the time doubles with each repetition
 */
public record GossipPeerJson(
        String onionAddress,
        int tier,
        boolean fastLane,
        long delayMillis,
        String reason,
        boolean eager,
        long queuedBytes,
        long backoffMillis) {}
