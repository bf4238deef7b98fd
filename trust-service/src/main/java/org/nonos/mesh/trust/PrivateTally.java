package org.nonos.mesh.trust;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.protocol.trust.TrustLevel;

/**
 * What this node has learned as the origin of circuits. A holder or relay can behave differently on one circuit and watch who
 * reacts, so this shares nothing with {@link Scores}, from which evidence, rings, credit and gossip tiers follow.
 */
final class PrivateTally {

    private static final double ANNOUNCED_CHANGE = 0.01;

    /** Between two sweeps, counts decay by 1 %. */
    private static final int SWEEPS_PER_HALF_LIFE = 64;

    private final OwnObservations observations;
    private final Scoring scoring;
    private final Map<NodeId, PrivateScore> announced = new TreeMap<>();
    private final int maxObserved;
    private final long sweepMillis;
    private long sweptAtMillis;

    PrivateTally(TrustSettings settings, int maxObserved) {
        this.observations = new OwnObservations(maxObserved, settings.halfLifeMillis());
        this.scoring = new Scoring(settings.trustedFrom());
        this.maxObserved = maxObserved;
        this.sweepMillis = settings.halfLifeMillis() / SWEEPS_PER_HALF_LIFE;
    }

    void restore(NodeId subject, EvidenceClass evidenceClass, Aggregate aggregate) {
        observations.put(subject, evidenceClass, aggregate);
    }

    /** Scores what was restored; the limit may be lower than in the last run. */
    void begin(long wallMillis, Step out) {
        sweep(wallMillis, out);
        while (observations.size() > maxObserved) {
            evictOne(out);
        }
    }

    void observe(Observation seen, long wallMillis, Step out) {
        if (!observations.hasRoomFor(seen.subject())) {
            evictOne(out);
        }
        Aggregate after = observations.add(seen, 0, wallMillis);
        out.write(TrustTables.tallied(seen.subject(), seen.evidenceClass(), after));
        out.add(new TrustEffect.Tallied(seen));
        refresh(seen.subject(), wallMillis, out);
    }

    /** Liars go last, but they do go: identities are free, and must not be able to freeze the table. */
    private void evictOne(Step out) {
        NodeId evicted = observations
                .evict(node -> !announced(node).lied())
                .or(() -> observations.evict(_ -> true))
                .orElseThrow();
        for (EvidenceClass evidenceClass : EvidenceClass.values()) {
            out.write(TrustTables.untallied(evicted, evidenceClass));
        }
        if (announced.remove(evicted) != null) {
            out.add(new TrustEffect.TallyChanged(PrivateScore.unknown(evicted)));
        }
    }

    long idleMillis(long wallMillis) {
        return sweepMillis - Math.abs(wallMillis - sweptAtMillis);
    }

    void tick(long wallMillis, Step out) {
        if (idleMillis(wallMillis) <= 0) {
            sweep(wallMillis, out);
        }
    }

    private void sweep(long wallMillis, Step out) {
        sweptAtMillis = wallMillis;
        observations.subjects().stream().sorted().forEach(node -> refresh(node, wallMillis, out));
    }

    private void refresh(NodeId node, long wallMillis, Step out) {
        PrivateScore now = score(node, wallMillis);
        PrivateScore before = announced(node);
        if (now.lied() != before.lied()
                || now.doubted() != before.doubted()
                || Math.abs(now.earned() - before.earned()) > ANNOUNCED_CHANGE) {
            announced.put(node, now);
            out.add(new TrustEffect.TallyChanged(now));
        }
    }

    private PrivateScore announced(NodeId node) {
        return announced.getOrDefault(node, PrivateScore.unknown(node));
    }

    /** A lie leaves the relay figures alone: a guard that lied as a holder would see who stops using it. */
    private PrivateScore score(NodeId node, long wallMillis) {
        Map<EvidenceClass, Reputation> all = new HashMap<>(observations.reputations(node, wallMillis));
        Reputation relay = Objects.requireNonNullElse(all.remove(EvidenceClass.RELAY), Reputation.unknown(wallMillis));
        return new PrivateScore(
                node,
                Scoring.contribution(ClassPolicy.RELAY, relay),
                relay.bad() > relay.good(),
                scoring.score(node, all).verdict() == TrustLevel.DISTRUSTED);
    }

    List<PrivateScore> all() {
        return List.copyOf(announced.values());
    }

    /** For the operator; empty where no circuit has shown anything of the node. */
    Optional<String> explain(NodeId node, long wallMillis) {
        return Optional.of(observations.of(node))
                .filter(seen -> !seen.isEmpty())
                .map(seen -> Explainer.tally(score(node, wallMillis), seen));
    }
}
