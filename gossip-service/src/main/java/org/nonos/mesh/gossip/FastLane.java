package org.nonos.mesh.gossip;

import java.util.EnumMap;
import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;

/**
 * Decides which receipts, manifests and holder records go faster than the tiers of their source and signer allow.
 *
 * <p>A valid receipt costs nothing to make, so any false identity can open this lane. One limit therefore holds for all peers together,
 * and the verification budget stays that of the peer's tier. Every arrival counts against a rate, so a flood gets no share of the lane.
 */
final class FastLane {
    /** Applies to each kind. It is half of a peer's rate, so that one signer cannot push a relaying peer out of the lane. */
    static final Pacer.Rate SIGNER_RATE = new Pacer.Rate(24, 128);

    static final Pacer.Rate PEER_RATE = new Pacer.Rate(48, 192);
    static final Pacer.Rate NODE_RATE = new Pacer.Rate(96, 384);

    /** The burst is one batch of a stranger, which an unproven peer can always have verified. */
    static final Pacer.Rate TRIAL_RATE = new Pacer.Rate(1, 8);

    /** A release consists of about five prompt items, so this rate covers a few releases at once. */
    private static final Pacer.Rate PROMPT_RATE = new Pacer.Rate(2, 32);

    private final TrustView trust;
    private final Map<GossipKind, Meters> kinds = new EnumMap<>(GossipKind.class);
    private final Map<NodeId, Pacer> trials;
    private final Map<NodeId, Pacer> prompt;
    private final Pacer allTrials = new Pacer();

    private record Meters(Map<NodeId, Pacer> peers, Map<NodeId, Pacer> signers, Pacer node) {}

    FastLane(GossipLimits limits, TrustView trust) {
        this.trust = trust;
        this.trials = new BoundedMap<>(limits.origins());
        this.prompt = new BoundedMap<>(limits.origins());
        for (GossipKind kind : new GossipKind[] {GossipKind.RECEIPT, GossipKind.MANIFEST, GossipKind.HOLDER}) {
            kinds.put(
                    kind,
                    new Meters(new BoundedMap<>(limits.origins()), new BoundedMap<>(limits.origins()), new Pacer()));
        }
    }

    /** Counts an item of a peer whose tier would hold it back, and returns whether it needs neither that tier's token nor its delay. */
    boolean admit(NodeId peer, GossipKind kind, long nowMillis) {
        Meters meters = kinds.get(kind);
        return meters != null
                && !trust.isFast(peer)
                && trust.hasFastLane(peer)
                && pacerOf(peer, meters.peers()).measure(nowMillis, PEER_RATE)
                && meters.node().take(nowMillis, NODE_RATE);
    }

    /** Counts a valid item, and returns whether its signer is within the rate of this lane. */
    boolean admitSigner(NodeId signer, GossipKind kind, long nowMillis) {
        Meters meters = kinds.get(kind);
        return meters != null
                && trust.isBlameless(signer, nowMillis)
                && pacerOf(signer, meters.signers()).measure(nowMillis, SIGNER_RATE);
    }

    /**
     * Returns whether an item that was not admitted still skips the delay. An unproven peer's first receipts do, because they open the
     * lane. So do a few manifests and holder records, because a rollout waits for them and each costs only one signature to verify.
     */
    boolean skipsDelay(NodeId peer, GossipKind kind, long nowMillis) {
        if (!kinds.containsKey(kind) || !trust.isBlameless(peer, nowMillis)) {
            return false;
        }
        if (kind != GossipKind.RECEIPT) {
            return pacerOf(peer, prompt).take(nowMillis, PROMPT_RATE);
        }
        return !trust.hasFastLane(peer)
                && pacerOf(peer, trials).take(nowMillis, TRIAL_RATE)
                && allTrials.take(nowMillis, PEER_RATE);
    }

    private static Pacer pacerOf(NodeId node, Map<NodeId, Pacer> pacers) {
        return pacers.computeIfAbsent(node, _ -> new Pacer());
    }
}
