package org.nonos.mesh.trust;

import java.util.LinkedHashMap;
import java.util.Map;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.Evidence;
import org.nonos.mesh.protocol.trust.EvidenceStatement;

/** Reads an issuer's evidence as weights from 0 to 1: about the scores that it would give, whatever counts it claims. */
record Vouches(EvidenceSet evidence, Calendar calendar, long halfLifeMillis) {

    /** The 95 % quantile of the normal distribution. */
    private static final double Z = 1.645;

    private static final class Work {
        double earned;
        double gossip;
        boolean ratherBad;
    }

    /** By subject, ascending; without those of no weight. */
    Map<NodeId, Double> of(NodeId issuer, long wallMillis) {
        Map<NodeId, Work> bySubject = new LinkedHashMap<>();
        for (EvidenceSlot slot : evidence.of(issuer)) {
            if (slot instanceof EvidenceSlot.Held(Evidence held)) {
                add(
                        held.statement(),
                        wallMillis,
                        bySubject.computeIfAbsent(held.key().subject(), subject -> new Work()));
            }
        }
        Map<NodeId, Double> weights = new LinkedHashMap<>();
        bySubject.forEach((subject, work) -> {
            if (!work.ratherBad && work.earned > 0) {
                weights.put(subject, Scoring.total(work.earned, work.gossip));
            }
        });
        return weights;
    }

    private void add(EvidenceStatement said, long wallMillis, Work work) {
        ClassPolicy policy = ClassPolicy.of(said.key().evidenceClass());
        double good = (double) said.positives();
        double bad = said.negatives() * policy.lossWeight();
        double ageMillis = (double) Math.max(0, calendar.cycle(wallMillis) - said.cycle())
                * calendar.cycles().lengthMillis();
        double weight = policy.share()
                * lowerBound(good, bad)
                * Math.min(1, good / policy.workCap())
                * Math.pow(2, -ageMillis / halfLifeMillis);
        work.ratherBad |= bad > good && policy.reach() != ClassPolicy.Reach.WITHHOLDS;
        if (policy == ClassPolicy.GOSSIP) {
            work.gossip += weight;
        } else {
            work.earned += weight;
        }
    }

    /** Wilson's bound: close to {@link Reputation#lowerBound}, without a search for each of thousands of statements. */
    private static double lowerBound(double good, double bad) {
        double all = good + bad;
        return Math.max(0, (good + Z * Z / 2 - Z * Math.sqrt(good * bad / all + Z * Z / 4)) / (all + Z * Z));
    }
}
