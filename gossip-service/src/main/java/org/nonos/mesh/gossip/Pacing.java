package org.nonos.mesh.gossip;

import java.util.Map;
import org.nonos.mesh.proof.budget.WorkBudget;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;

/**
 * Token buckets by who brings an item (per lane, and by the work that verifying it is), by who signed it, and by who
 * first brought that signer. They outlive a link, so that coming back empties no bucket; the least recently used are
 * forgotten.
 */
final class Pacing {

    /** A release consists of about five prompt items, so this rate covers a few releases at once. */
    private static final Pacer.Rate PROMPT_RATE = new Pacer.Rate(2, 32);

    private final GossipLimits limits;
    private final TrustView trust;
    private final Map<NodeId, Pacer[]> sources;
    private final Map<NodeId, Pacer> origins;
    private final Map<NodeId, Pacer> introducers;
    private final Map<NodeId, Pacer> prompt;
    private final WorkBudget work;
    private final ReservedRate reserved;
    private final PublisherBudgets publishers;

    Pacing(GossipLimits limits, TrustView trust) {
        this.limits = limits;
        this.trust = trust;
        this.sources = new BoundedMap<>(limits.origins());
        this.origins = new BoundedMap<>(limits.origins());
        this.introducers = new BoundedMap<>(limits.origins());
        this.prompt = new BoundedMap<>(limits.origins());
        this.work = new WorkBudget(limits.origins());
        this.reserved = new ReservedRate(limits);
        this.publishers = new PublisherBudgets(limits, trust);
    }

    PublisherBudgets publishers() {
        return publishers;
    }

    ReservedRate reserved() {
        return reserved;
    }

    /** Milliseconds until the source may bring one more item of the lane, or {@link Pacer#TOO_LONG}. */
    long reserveSource(NodeId source, int lane, long nowMillis) {
        Pacer pacer = sources.computeIfAbsent(source, _ -> lanes())[lane];
        return pacer.reserve(nowMillis, Pacer.Rate.ofSource(tier(source)), limits.maxWaitMillis());
    }

    /**
     * Returns whether this item skips the delay of its source's tier. A rollout waits for manifests and holder records, and each costs only one
     * signature to verify. A source that has misbehaved, or that brings many, still waits.
     */
    boolean takePrompt(NodeId source, GossipKind kind, long nowMillis) {
        return (kind == GossipKind.MANIFEST || kind == GossipKind.HOLDER)
                && trust.tier(source) <= limits.unknownTier()
                && !trust.isDisproved(source, nowMillis)
                && prompt.computeIfAbsent(source, _ -> new Pacer()).reserve(nowMillis, PROMPT_RATE, 0) == 0;
    }

    /** Milliseconds until the source may cause so much work, or {@link Pacer#TOO_LONG}. */
    long reserveWork(NodeId source, int units, long nowMillis) {
        return units == 0 ? 0 : work.reserve(source, units, workRate(source), nowMillis, limits.maxWaitMillis());
    }

    /** The same, but nothing is taken and no wait is too long. */
    long workWaitMillis(NodeId source, int units, long nowMillis) {
        return units == 0 ? 0 : work.waitMillis(source, units, workRate(source), nowMillis);
    }

    void chargeWork(NodeId source, int units, long nowMillis) {
        if (units > 0) {
            work.charge(source, units, workRate(source), nowMillis);
        }
    }

    /** What was verified for this source turned out to be false: it pays the rest of the multiple. */
    void fine(NodeId source, int units, long nowMillis) {
        chargeWork(source, units * (limits.verification().failureFactor() - 1), nowMillis);
    }

    private WorkBudget.Rate workRate(NodeId source) {
        return limits.verification().workOf(tier(source));
    }

    /** The same for the signer; a signer that is new to us draws on its introducer as well. */
    long reserveOrigin(NodeId origin, NodeId introducer, long nowMillis) {
        long introduction = 0;
        if (!origins.containsKey(origin) && !origin.equals(introducer) && !reserved.covers(origin)) {
            introduction = introducers
                    .computeIfAbsent(introducer, _ -> new Pacer())
                    .reserve(nowMillis, Pacer.Rate.ofIntroducer(tier(introducer)), limits.maxWaitMillis());
            if (introduction == Pacer.TOO_LONG) {
                return Pacer.TOO_LONG;
            }
        }
        long own = origins.computeIfAbsent(origin, _ -> new Pacer())
                .reserve(nowMillis, Pacer.Rate.ofOrigin(tier(origin)), limits.maxWaitMillis());
        return own == Pacer.TOO_LONG ? Pacer.TOO_LONG : Math.max(introduction, own);
    }

    private int tier(NodeId node) {
        return trust.isFast(node) ? 0 : trust.tier(node);
    }

    private static Pacer[] lanes() {
        Pacer[] pacers = new Pacer[WeightedLanes.LANES];
        for (int lane = 0; lane < pacers.length; lane++) {
            pacers[lane] = new Pacer();
        }
        return pacers;
    }
}
