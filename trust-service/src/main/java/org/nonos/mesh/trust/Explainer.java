package org.nonos.mesh.trust;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.protocol.trust.TrustLevel;

/** Puts a score into sentences. */
final class Explainer {

    private Explainer() {}

    /**
     * @param score by this node's own observations
     * @param added to it by the evidence of others
     * @param reputations of {@code seen}, decayed to now
     */
    static Explanation explain(
            TrustScore score,
            double added,
            Map<EvidenceClass, Aggregate> seen,
            Map<EvidenceClass, Reputation> reputations,
            int issuers,
            TrustSettings settings) {
        List<Explanation.ClassPart> parts = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        reasons.add(verdict(score, seen.isEmpty()));
        if (score.tier() == TrustScore.UNKNOWN_TIER) {
            reasons.add(missing(score, reputations, settings));
        }
        reputations.forEach((evidenceClass, reputation) -> {
            parts.add(new Explanation.ClassPart(
                    evidenceClass, reputation.alpha(), reputation.beta(), reputation.mean(), reputation.lowerBound()));
            Aggregate aggregate = seen.get(evidenceClass);
            if (aggregate != null) {
                reasons.add(work(evidenceClass, aggregate, reputation) + " " + gain(evidenceClass, reputations));
                if (!aggregate.offence().isEmpty()) {
                    reasons.add("Last offence: " + aggregate.offence() + " at "
                            + Instant.ofEpochMilli(aggregate.offenceAtMillis()).truncatedTo(ChronoUnit.SECONDS) + ".");
                }
            }
        });
        if (issuers > 0) {
            reasons.add(Plurals.count(issuers, "other node")
                    + " observed it too; weighted by how much trusted nodes vouch for "
                    + Plurals.form(issuers, "that node", "them") + ", that adds "
                    + number(added, 3) + ".");
        }
        return new Explanation(score.plus(added), List.copyOf(parts), List.copyOf(reasons), issuers);
    }

    static String tally(PrivateScore score, Map<EvidenceClass, Aggregate> seen) {
        String counts = seen.entrySet().stream()
                .map(entry -> entry.getKey() + " " + counts(entry.getValue()))
                .collect(Collectors.joining("; "));
        return "Private tally of this node's circuits, told to nobody and not part of the score: " + counts
                + ". As a relay it "
                + (score.doubted() ? "counts as a stranger." : "gains " + number(score.earned(), 3) + ".")
                + (score.lied() ? " As a holder it is asked last." : "");
    }

    private static String counts(Aggregate seen) {
        return seen.tally().positives() + " good, " + seen.tally().negatives() + " bad"
                + (seen.offence().isEmpty() ? "" : " (last: " + seen.offence() + ")");
    }

    private static String verdict(TrustScore score, boolean nothingSeen) {
        if (nothingSeen) {
            return "This node has not observed it yet, so it has no reputation.";
        }
        return switch (score.verdict()) {
            case TRUSTED ->
                "Trusted: the behaviour that this node has observed gives it a score of " + number(score.score(), 3)
                        + ".";
            case DISTRUSTED ->
                "Distrusted: judging by the behaviour that this node has observed, it is over 95 %"
                        + " certain to misbehave more often than not.";
            case UNSCORED ->
                score.tier() > TrustScore.UNKNOWN_TIER
                        ? "Not trusted: this node has observed more bad than good behaviour, but not enough to distrust it. It can earn trust once its good behaviour outweighs the bad, which fades with time."
                        : "It has earned a score of only " + number(score.score(), 3)
                                + ", because this node has seen too little verified work from it.";
        };
    }

    private static String missing(
            TrustScore score, Map<EvidenceClass, Reputation> reputations, TrustSettings settings) {
        String distance = "A node is trusted once this node's own observations give it a score of "
                + number(settings.trustedFrom(), 3) + ", so " + number(settings.trustedFrom() - score.score(), 3)
                + " is still missing. ";
        OptionalInt probes = probesUntilTrusted(score.node(), reputations, new Scoring(settings.trustedFrom()));
        return probes.isPresent()
                ? distance + "It needs about "
                        + Durations.formatRounded(probes.getAsInt() * settings.uptimeProbeMillis())
                        + " more of unbroken link uptime, or less if it is the first to bring valid items."
                : distance + "Link uptime alone cannot earn that much.";
    }

    /** The estimate ignores that observations fade meanwhile. */
    private static OptionalInt probesUntilTrusted(
            NodeId node, Map<EvidenceClass, Reputation> reputations, Scoring scoring) {
        Reputation uptime = reputations.getOrDefault(EvidenceClass.UPTIME, Reputation.unknown(0));
        Map<EvidenceClass, Reputation> later = new HashMap<>(reputations);
        for (int probes = 1; probes <= ClassPolicy.UPTIME.workCap(); probes++) {
            later.put(EvidenceClass.UPTIME, uptime.plus(probes, 0));
            if (scoring.score(node, later).verdict() == TrustLevel.TRUSTED) {
                return OptionalInt.of(probes);
            }
        }
        return OptionalInt.empty();
    }

    private static String work(EvidenceClass evidenceClass, Aggregate aggregate, Reputation reputation) {
        long good = aggregate.tally().positives();
        long bad = aggregate.tally().negatives();
        String observed = switch (evidenceClass) {
            case PROOF ->
                "It has sent " + Plurals.count(good, "valid proof") + " and " + Plurals.count(bad, "invalid one");
            case UPTIME ->
                "Its link was up at " + Plurals.count(good, "check") + ", and broke without a goodbye "
                        + Plurals.count(bad, "time");
            case RELAY ->
                "As a relay, it has had " + Plurals.count(good, "good result") + " and "
                        + Plurals.count(bad, "failure");
            case GOSSIP ->
                "It was the first to bring " + Plurals.count(good, "valid item") + ", and has sent "
                        + Plurals.count(bad, "invalid one");
        };
        double lossWeight = ClassPolicy.of(evidenceClass).lossWeight();
        return observed + ". These fade with time, "
                + (bad > 0 && lossWeight > 1
                        ? "and a bad one weighs " + number(lossWeight, 0) + " times as much, so they"
                        : "and")
                + " now count as " + number(reputation.good(), 1) + " for and " + number(reputation.bad(), 1)
                + " against it.";
    }

    /** Says what a class really adds, so that the parts add up to the score. */
    private static String gain(EvidenceClass evidenceClass, Map<EvidenceClass, Reputation> reputations) {
        ClassPolicy policy = ClassPolicy.of(evidenceClass);
        if (policy.share() == 0) {
            return "Valid proofs add nothing to the score, because anybody can make them.";
        }
        double full = contribution(evidenceClass, reputations);
        double limit = policy == ClassPolicy.GOSSIP
                ? contribution(EvidenceClass.UPTIME, reputations) + contribution(EvidenceClass.RELAY, reputations)
                : full;
        String adds = "That adds " + number(Math.min(full, limit), 3) + " to the score";
        return limit < full
                ? adds + ". It will add " + number(full, 3)
                        + " when the link has been up longer, because items never count for more than uptime."
                : adds + ", and can add up to " + number(policy.share(), 3) + ".";
    }

    private static double contribution(EvidenceClass evidenceClass, Map<EvidenceClass, Reputation> reputations) {
        return Scoring.contribution(
                ClassPolicy.of(evidenceClass), reputations.getOrDefault(evidenceClass, Reputation.unknown(0)));
    }

    private static String number(double value, int digits) {
        return String.format(Locale.ROOT, "%." + digits + "f", value);
    }
}
