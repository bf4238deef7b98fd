package org.nonos.mesh.gossip;

import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;

/**
 * Every bound of the gossip layer. {@link #defaults} with the reasons beside each figure.
 *
 * @param peers links that gossip speaks on; more are ignored
 * @param meshPeers places in the mesh view, and the most eager links over which a large item is pushed
 * @param eagerLinks in-links that stay eager; doubled while more than 5 % of pulls go unanswered
 * @param smallItemBytes payloads up to this count as small
 * @param smallPushPeers the most eager links over which a small item is pushed
 * @param seenPerLane ids remembered per lane, about 150 bytes each; a closed mesh keeps up to eight times as many for five minutes
 * @param seenMillis how long an id is remembered after it was last heard of
 * @param invalidIds ids of invalid items remembered
 * @param recentPerLane items kept per lane for pulls and for peers that join; a closed mesh also keeps those of the last minute
 * @param recentBytesPerLane their payload bytes
 * @param recentMillis how long an item is kept; at most a quarter of {@code seenMillis}
 * @param pendingPerPeer items of one peer that wait for release, verdict or tokens
 * @param pendingBytesPerPeer their bytes
 * @param pendingBytes bytes of all pending items
 * @param verifying verdicts asked for at one time, receipts not counted
 * @param verifyMillis after which a missing verdict counts as undecided
 * @param wanted announced ids that we lack, in all
 * @param wantedPerPeer of one announcer
 * @param announcedPerPeer announcements to one peer that it may still pull
 * @param queueBytesPerLane outgoing bytes per peer and lane
 * @param queueBytes outgoing bytes to all peers
 * @param sendBytesPerSecond gossip's share of one link
 * @param sendBytesPerSecondInAll and of all links
 * @param origins signers of items whose buckets are remembered
 * @param unknownTier tier of a node that trust says nothing of
 * @param delayBaseMillis delay of tier 0; doubles per tier
 * @param maxWaitMillis the longest that an item waits for tokens; beyond it is refused
 * @param verification bounds on the verification of proofs
 */
public record GossipLimits(
        int peers,
        int meshPeers,
        int eagerLinks,
        int smallItemBytes,
        int smallPushPeers,
        int seenPerLane,
        long seenMillis,
        int invalidIds,
        int recentPerLane,
        long recentBytesPerLane,
        long recentMillis,
        int pendingPerPeer,
        long pendingBytesPerPeer,
        long pendingBytes,
        int verifying,
        long verifyMillis,
        int wanted,
        int wantedPerPeer,
        int announcedPerPeer,
        long queueBytesPerLane,
        long queueBytes,
        long sendBytesPerSecond,
        long sendBytesPerSecondInAll,
        int origins,
        int unknownTier,
        long delayBaseMillis,
        long maxWaitMillis,
        VerificationLimits verification) {

    public static final int TIERS = 8;

    /** The lasting rate in one lane that the default tables are made for. */
    private static final int ITEMS_PER_SECOND = 2;

    private static final long RECENT_MILLIS = 1_800_000;

    /** An id outlives the item at every peer that may still announce it, also at one that got it late. */
    private static final long SEEN_MILLIS = 4 * RECENT_MILLIS;

    private static final int CATCH_UP_ITEMS = WeightedLanes.LANES * Greetings.CATCH_UP_PER_LANE;

    public GossipLimits {
        between("peers", peers, 1, 1024);
        between("mesh-peers", meshPeers, 1, peers);
        between("eager-links", eagerLinks, 1, meshPeers);
        between("small-item-bytes", smallItemBytes, 0, GossipItem.MAX_PAYLOAD_BYTES);
        between("small-push-peers", smallPushPeers, 1, meshPeers);
        between("seen-per-lane", seenPerLane, Math.min(recentPerLane, Greetings.CATCH_UP_PER_LANE), 1 << 20);
        between("seen-millis", seenMillis, 4 * recentMillis, 86_400_000);
        between("invalid-ids", invalidIds, 16, 1 << 20);
        between("recent-per-lane", recentPerLane, 1, 4 * GossipFrameCodec.MAX_IDS);
        between("recent-bytes-per-lane", recentBytesPerLane, GossipItem.MAX_PAYLOAD_BYTES, 1L << 30);
        between("recent-millis", recentMillis, 1_000, 21_600_000);
        between("pending-per-peer", pendingPerPeer, 1, 1 << 16);
        between("pending-bytes-per-peer", pendingBytesPerPeer, GossipItem.MAX_PAYLOAD_BYTES, pendingBytes);
        between("pending-bytes", pendingBytes, GossipItem.MAX_PAYLOAD_BYTES, 1L << 31);
        between("verifying", verifying, 1, 4096);
        between("verify-millis", verifyMillis, 100, 600_000);
        between("wanted", wanted, 1, 1 << 20);
        between("wanted-per-peer", wantedPerPeer, 1, wanted);
        between("announced-per-peer", announcedPerPeer, 1, 1 << 16);
        between("queue-bytes-per-lane", queueBytesPerLane, GossipItem.MAX_PAYLOAD_BYTES * 2L, queueBytes);
        between("queue-bytes", queueBytes, GossipItem.MAX_PAYLOAD_BYTES * 2L, 1L << 31);
        between("send-bytes-per-second", sendBytesPerSecond, 1_000, sendBytesPerSecondInAll);
        between("send-bytes-per-second-in-all", sendBytesPerSecondInAll, 1_000, 1L << 40);
        between("origins", origins, 1, 1 << 20);
        between("unknown-tier", unknownTier, 0, TIERS - 1);
        between("delay-base-millis", delayBaseMillis, 0, 10_000);
        between("max-wait-millis", maxWaitMillis, 1_000, 600_000);
    }

    public static GossipLimits defaults() {
        return new GossipLimits(
                256, // the gateway's default cap on links
                16, // twelve places for the trusted, four for anybody
                3, // so two copies too many, and two of them may fail
                1024, // manifests, holder records and named receipts
                6, // twice as many as keep a node eager on average
                entriesFor(SEEN_MILLIS),
                SEEN_MILLIS,
                8_192,
                entriesFor(2 * Rounds.ROUND_MILLIS), // one half waits for its round, the other may be pulled
                4L << 20,
                RECENT_MILLIS,
                CATCH_UP_ITEMS, // a joining node's whole catch-up may wait
                4L << 20,
                32L << 20,
                64, // keeps a proof-verifying pool busy without a second queue in it
                10_000,
                8 * CATCH_UP_ITEMS,
                CATCH_UP_ITEMS,
                WeightedLanes.LANES * entriesFor(AnnouncedIds.KEPT_MILLIS),
                512L << 10,
                32L << 20,
                2L << 20,
                16L << 20,
                4_096,
                4, // the middle: 1.6 s
                100,
                30_000,
                VerificationLimits.defaults());
    }

    /** How long an item waits that a peer of this tier brings: 100 ms, doubling, to 12.8 s. */
    public long delayMillis(int tier) {
        return delayBaseMillis << tier;
    }

    /** No item is kept whose id is not. */
    int keptPerLane() {
        return Math.min(recentPerLane, seenPerLane);
    }

    /** Rate times lifetime, rounded up to a power of two. */
    private static int entriesFor(long lifetimeMillis) {
        return 2 * Integer.highestOneBit((int) (ITEMS_PER_SECOND * lifetimeMillis / 1000) - 1);
    }

    private static void between(String key, long value, long low, long high) {
        if (value < low || value > high) {
            throw new IllegalArgumentException(
                    "mesh.gossip.limits." + key + " must be " + low + " to " + high + ", but is " + value);
        }
    }
}
