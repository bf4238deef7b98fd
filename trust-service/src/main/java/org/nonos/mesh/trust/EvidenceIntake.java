package org.nonos.mesh.trust;

import java.util.List;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.Evidence;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.EvidenceStatement;
import org.nonos.mesh.protocol.wire.Decoded;

/** Takes verified evidence into the set, whoever brought it, this node's own too. */
final class EvidenceIntake {

    static final String CONTRADICTORY = "contradictory-evidence";

    /** Signed proof of a lie weighs as much as two bad items: enough to condemn a stranger. */
    static final int CONTRADICTION_UNITS = 2;

    private static final long FULL_SHOWN_MILLIS = 3_600_000;

    private final Self self;
    private final Calendar calendar;
    private final EvidenceSet evidence;
    private final Scores scores;
    private final Witness witness;
    private final Predicate<NodeId> linked;
    private long issuersFullAtMillis = Long.MIN_VALUE;

    EvidenceIntake(
            Self self,
            Calendar calendar,
            EvidenceSet evidence,
            Scores scores,
            Witness witness,
            Predicate<NodeId> linked) {
        this.self = self;
        this.calendar = calendar;
        this.evidence = evidence;
        this.scores = scores;
        this.witness = witness;
        this.linked = linked;
    }

    void gossiped(byte[] payload, Clocks now, Step out) {
        switch (Evidence.decode(payload)) {
            case Decoded.Ok<Evidence>(Evidence piece) -> accept(new EvidenceSlot.Held(piece), now, out);
            case Decoded.Refused<Evidence>(String code, String detail) -> out.refused(code);
        }
    }

    /** Of this node's own: others are to hear it. */
    void signed(EvidenceStatement statement, byte[] signature, boolean gossiped, Clocks now, Step out) {
        Evidence piece = Evidence.of(statement, signature).asOptional().orElse(null);
        if (piece == null) {
            out.refused("own-signature-bad");
        } else if (witness.stated(statement, now.wallMillis(), out)
                && accept(new EvidenceSlot.Held(piece), now, out)
                && gossiped) {
            out.add(new TrustEffect.Publish(piece.encode()));
        }
    }

    /** True if the set of evidence has changed. */
    boolean accept(EvidenceSlot slot, Clocks now, Step out) {
        if (calendar.isFromTheFuture(slot, now.wallMillis())) {
            out.refused("from-the-future");
            return false;
        }
        EvidenceSlot before = evidence.get(slot.key());
        if (before instanceof EvidenceSlot.Held && calendar.isFromTheFuture(before, now.latestMillis())) {
            // It was taken while this node's clock ran ahead; left in place it would outrank the truth until then.
            evidence.forget(before);
        }
        NodeId issuer = slot.key().issuer();
        EvidenceSet.Merged merged = evidence.merge(slot, this::rank, evictableOf(issuer));
        merged.evicted().forEach(key -> out.write(TrustTables.dropped(key)));
        EvidenceSlot after = evidence.get(slot.key());
        if (merged.changed() && after != null) {
            out.write(TrustTables.evidence(after));
        }
        judge(merged.outcome(), slot, now, out);
        return merged.changed();
    }

    private void judge(EvidenceSet.Outcome outcome, EvidenceSlot slot, Clocks now, Step out) {
        NodeId issuer = slot.key().issuer();
        switch (outcome) {
            case ADOPTED -> {
                // A node that lost its records, or went back to older ones, learns from others what it had stated, and
                // never states less.
                if (self.is(issuer)) {
                    witness.stated(slot.newest().statement(), now.wallMillis(), out);
                }
            }
            case CONTRADICTION -> {
                out.refused(CONTRADICTORY);
                Observation lie = new Observation(issuer, EvidenceClass.GOSSIP, 0, CONTRADICTION_UNITS, CONTRADICTORY);
                witness.observe(List.of(lie), now, out);
            }
            case ISSUERS_FULL -> {
                issuersFullAtMillis = now.steadyMillis();
                out.refused("issuers-full");
            }
            case SUBJECTS_FULL -> out.refused("subjects-full");
            case KNOWN, OUTDATED -> {
                // Gossip and reconciliation bring most evidence more than once.
            }
        }
    }

    private Predicate<NodeId> evictableOf(NodeId issuer) {
        return self.is(issuer) ? subject -> !scores.isDistrusted(subject) : subject -> true;
    }

    /** What an issuer's place is worth when there are too many: ourselves, linked peers, then by score. */
    double rank(NodeId issuer) {
        if (self.is(issuer)) {
            return Double.POSITIVE_INFINITY;
        }
        if (scores.isDistrusted(issuer)) {
            return -1;
        }
        return scores.told(issuer).score() + (linked.test(issuer) ? 1 : 0);
    }

    /** Lately there was no place for an issuer. */
    boolean isFull(long steadyMillis) {
        return issuersFullAtMillis != Long.MIN_VALUE && steadyMillis - issuersFullAtMillis < FULL_SHOWN_MILLIS;
    }
}
