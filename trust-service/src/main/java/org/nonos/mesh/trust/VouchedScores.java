package org.nonos.mesh.trust;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * The scores of beacons and records: the mean of a node's {@value #COUNTED} strongest {@link Vouches}. Made-up nodes can vouch
 * too, so a claim is only shown, beside what this node computes; it decides nothing.
 */
final class VouchedScores {

    private static final int COUNTED = 4;

    private final Vouches vouches;
    private final Map<NodeId, VouchedScore> claims;

    VouchedScores(Vouches vouches, int mostClaims) {
        this.vouches = vouches;
        this.claims = new BoundedMap<>(mostClaims);
    }

    void claimed(NodeId node, VouchedScore score) {
        if (score.equals(VouchedScore.ZERO)) {
            claims.remove(node);
        } else {
            claims.put(node, score);
        }
    }

    /** By the evidence of these issuers that is held here. */
    VouchedScore of(NodeId node, Predicate<NodeId> issuers, long wallMillis) {
        double sum = vouches.evidence().about(node, node).stream()
                .map(slot -> slot.key().issuer())
                .distinct()
                .filter(issuers)
                .map(issuer -> vouches.of(issuer, wallMillis).getOrDefault(node, 0.0))
                .sorted(Comparator.reverseOrder())
                .limit(COUNTED)
                .reduce(0.0, Double::sum);
        return VouchedScore.of(sum / COUNTED);
    }

    /** A sentence for the operator, where the node claims anything. */
    Optional<String> check(NodeId node, Predicate<NodeId> trusted, long wallMillis) {
        return Optional.ofNullable(claims.get(node))
                .map(claim -> String.format(
                        Locale.ROOT,
                        "Its beacon claims %.3f; the evidence held here gives %.3f, that of trusted nodes %.3f.",
                        claim.value(),
                        of(node, _ -> true, wallMillis).value(),
                        of(node, trusted, wallMillis).value()));
    }
}
