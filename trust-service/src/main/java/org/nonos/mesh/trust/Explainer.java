package org.nonos.mesh.trust;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.PrivateScore;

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
            double trustedFrom) {
        List<Explanation.ClassPart> parts = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        reasons.add(verdict(score, seen.isEmpty()));
        if (score.tier() == TrustScore.UNKNOWN_TIER) {
            reasons.add(
                    "A node earns trust at a score of " + number(trustedFrom, 3) + ", so "
                            + number(trustedFrom - score.score(), 3)
                            + " is still missing. The score grows while its link stays up, and when it is the first to bring valid items. With the default settings, that takes some hours.");
        }
        reputations.forEach((evidenceClass, reputation) -> {
            parts.add(new Explanation.ClassPart(
                    evidenceClass, reputation.alpha(), reputation.beta(), reputation.mean(), reputation.lowerBound()));
            Aggregate aggregate = seen.get(evidenceClass);
            if (aggregate != null) {
                reasons.add(work(evidenceClass, aggregate, reputation));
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
                "Trusted: the behaviour that this node has observed gives it a score of " + number(score.score(), 2)
                        + ".";
            case DISTRUSTED ->
                "Distrusted: judging by the behaviour that this node has observed, it is over 95 %"
                        + " certain to misbehave more often than not.";
            case UNSCORED ->
                score.tier() > TrustScore.UNKNOWN_TIER
                        ? "Not trusted: this node has observed more bad than good behaviour, but not enough to distrust it."
                        : "It has earned a score of only " + number(score.score(), 3)
                                + ", because this node has seen too little verified work from it.";
        };
    }

    private static String work(EvidenceClass evidenceClass, Aggregate aggregate, Reputation reputation) {
        ClassPolicy policy = ClassPolicy.of(evidenceClass);
        Aggregate.Tally tally = aggregate.tally();
        String what = switch (evidenceClass) {
            case PROOF -> "proofs verified: %d good, %d invalid";
            case UPTIME ->
                "link uptime: %d " + Plurals.form(tally.positives(), "probe", "probes") + " succeeded, %d unexpected "
                        + Plurals.form(tally.negatives(), "loss", "losses");
            case RELAY ->
                "relayed: %d MiB or " + Plurals.form(tally.positives(), "leg", "legs") + " that held, %d failed";
            case GOSSIP -> "items and chunks: %d good first, %d invalid";
        };

        return evidenceClass
                + " "
                + String.format(Locale.ROOT, what, tally.positives(), tally.negatives())
                + "; with age they count as "
                + number(reputation.good(), 1) + " for and " + number(reputation.bad(), 1)
                + " against (a loss weighs " + number(policy.lossWeight(), 0)
                + (policy.share() == 0
                        ? "). Valid proofs add nothing to the score, because anybody can make them."
                        : "), adding "
                                + number(Scoring.contribution(policy, reputation), 3) + " of at most "
                                + number(policy.share(), 2)
                                + (policy == ClassPolicy.GOSSIP ? ", but no more than uptime and relaying do." : "."));
    }

    private static String number(double value, int digits) {
        return String.format(Locale.ROOT, "%." + digits + "f", value);
    }
}
