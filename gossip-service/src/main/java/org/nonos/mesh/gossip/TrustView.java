package org.nonos.mesh.gossip;

import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;

/** What gossip knows of nodes' standing: tiers from the trust service, and whose receipts our own verifier accepted. */
final class TrustView {

    private static final int MAX_TIERS = 16_384;
    private static final int WORST_FAST_TIER = 1;
    private static final int WELL_TRUSTED_TIER = 3;
    private static final long DISPROVED_MILLIS = 600_000;

    private final GossipLimits limits;
    private final Map<NodeId, Integer> tiers = new BoundedMap<>(MAX_TIERS);
    private final Map<NodeId, Boolean> proven;
    private final Map<NodeId, Long> disprovedUntilMillis;
    private boolean closed;

    TrustView(GossipLimits limits) {
        this.limits = limits;
        this.proven = new BoundedMap<>(limits.origins());
        this.disprovedUntilMillis = new BoundedMap<>(limits.origins());
    }

    void setTier(NodeId node, int tier) {
        tiers.put(node, Math.clamp(tier, 0, GossipLimits.TIERS - 1));
    }

    void forgetTiers() {
        tiers.clear();
    }

    int tier(NodeId node) {
        return tiers.getOrDefault(node, limits.unknownTier());
    }

    void setClosed(boolean isClosed) {
        closed = isClosed;
    }

    /** Returns whether every link has proved the mesh's realm key. */
    boolean isClosed() {
        return closed;
    }

    /** A valid receipt does not make up for a recent lie. */
    void provedItself(NodeId node, long nowMillis) {
        if (!isDisproved(node, nowMillis)) {
            proven.put(node, true);
        }
    }

    /** It brought an invalid item, which no honest node does: for ten minutes it is a stranger, whatever its tier. */
    void disproved(NodeId node, long nowMillis) {
        proven.remove(node);
        disprovedUntilMillis.put(node, nowMillis + DISPROVED_MILLIS);
    }

    boolean isDisproved(NodeId node, long nowMillis) {
        return nowMillis < disprovedUntilMillis.getOrDefault(node, Long.MIN_VALUE);
    }

    /** Returns whether nothing speaks against the node: it has not lied, and its tier is no worse than a stranger's. */
    boolean isBlameless(NodeId node, long nowMillis) {
        return tier(node) <= limits.unknownTier() && !isDisproved(node, nowMillis);
    }

    /** Returns whether the node may use at least the bounded {@link FastLane}. */
    boolean hasFastLane(NodeId node) {
        return tier(node) <= Math.max(WORST_FAST_TIER, limits.unknownTier()) && proven.containsKey(node);
    }

    boolean isFastMember(NodeId node) {
        return closed && isFast(node);
    }

    /** Trusted, and a receipt that it made or brought has passed our verifier: its items do not wait. */
    boolean isFast(NodeId node) {
        return tier(node) <= WORST_FAST_TIER && proven.containsKey(node);
    }

    /** Whose word an item stands on that this node brings. */
    SourceClass standing(NodeId node, long nowMillis) {
        if (isDisproved(node, nowMillis)) {
            return SourceClass.STRANGER;
        }
        if (isFast(node)) {
            return SourceClass.PROVEN;
        }
        return isWellTrusted(node) ? SourceClass.TRUSTED : SourceClass.STRANGER;
    }

    boolean isWellTrusted(NodeId node) {
        return tier(node) <= WELL_TRUSTED_TIER;
    }

    /** How long an item waits that this node brings, unless {@link FastLane} lets it pass. */
    long delayMillis(NodeId node) {
        return isFast(node) ? 0 : limits.delayMillis(tier(node));
    }

    String reasonForDelay(NodeId node, long nowMillis) {
        if (isFast(node)) {
            return "The peer is trusted, and this node has verified a receipt from it.";
        }
        if (isDisproved(node, nowMillis)) {
            return "The peer has sent an invalid item within the last ten minutes.";
        }
        if (hasFastLane(node)) {
            return "This node has verified a receipt from the peer, so its receipts, manifests and holder records do not wait, up to "
                    + FastLane.PEER_RATE.perSecond() + " of each a second.";
        }
        if (isWellTrusted(node)) {
            return "The peer is trusted, and its first verified receipt will open the fast lane.";
        }
        return tier(node) > limits.unknownTier()
                ? "The peer has shown more bad than good behaviour."
                : "The peer has not earned this node's trust yet.";
    }
}
