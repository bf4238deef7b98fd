package org.nonos.mesh.gossip;

import org.nonos.mesh.gossip.GossipEffect.Refused;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.trust.EvidenceClass;

/** Turns what peers do wrong into penalties for the gateway and observations for trust. */
final class Conduct {

    static final long REVIEW_MILLIS = 5_000;
    static final int MALFORMED_WEIGHT = 10;
    static final int INVALID_WEIGHT = 20;
    static final int INVALID_PROOF_WEIGHT = 40;
    static final int WITHHOLDING_WEIGHT = 5;
    static final int NOISE_WEIGHT = 2;

    private static final int TOLERATED_WITHHELD = 12;
    private static final int TOLERATED_REPEATS = 256;
    private static final int TOLERATED_UNKNOWN_PULLS = 64;
    private static final Backoff MUTES = new Backoff(30_000, 1_920_000);

    private final Peers peers;
    private final Choking choking;
    private final Agenda.Alarm review;

    Conduct(Agenda agenda, Peers peers, Choking choking) {
        this.peers = peers;
        this.choking = choking;
        this.review = agenda.alarm(this::review);
    }

    void repeated(PeerState peer, long now) {
        peer.repeats++;
        review.setBy(now + REVIEW_MILLIS);
    }

    void pulledUnknown(PeerState peer, long now) {
        peer.unknownPulls++;
        review.setBy(now + REVIEW_MILLIS);
    }

    void overdue(PeerState peer, long salted, long now) {
        peer.overdue(salted);
        review.setBy(now + REVIEW_MILLIS);
    }

    static void malformed(PeerState peer, String reason, Effects<GossipEffect> out) {
        out.add(new Refused(reason));
        penalise(peer, "malformed-frame", MALFORMED_WEIGHT, out);
        observe(peer, "malformed-frame", out);
    }

    static void invalidItem(PeerState peer, TrackedItem item, Effects<GossipEffect> out) {
        boolean proof = ItemRules.of(item.item.kind()).isProof();
        penalise(peer, "invalid-item", proof ? INVALID_PROOF_WEIGHT : INVALID_WEIGHT, out);
        EvidenceClass observed = proof ? EvidenceClass.PROOF : EvidenceClass.GOSSIP;
        out.add(new GossipEffect.Observe(peer.id, observed, 0, 1, "invalid-item"));
    }

    static void knownInvalidItem(PeerState peer, GossipKind kind, Effects<GossipEffect> out) {
        out.addAll(Refused.item("known-invalid", kind));
        penalise(peer, "known-invalid", INVALID_WEIGHT, out);
        observe(peer, "known-invalid", out);
    }

    /** Mutes announcers that withhold, and starts counting anew. Runs only while there is something to count. */
    private void review(long now, Effects<GossipEffect> out) {
        int answered = 0;
        int withheld = 0;
        for (PeerState peer : peers.all()) {
            answered += peer.answered(now);
            withheld += peer.withheld;
            boolean mostly = peer.withheld > TOLERATED_WITHHELD && peer.withheld > peer.answered(now);
            if (mostly || peer.withheldInARow > TOLERATED_WITHHELD) {
                mute(peer, now, out);
            }
            noise(peer, peer.repeats > TOLERATED_REPEATS, "repeated-items", out);
            noise(peer, peer.unknownPulls > TOLERATED_UNKNOWN_PULLS, "unknown-pulls", out);

            peer.repeats = 0;
            peer.unknownPulls = 0;
            peer.withheld /= 2;
        }
        choking.pulls(answered, withheld, out);
        if (withheld > 0) {
            review.setBy(now + REVIEW_MILLIS);
        }
    }

    private static void mute(PeerState peer, long now, Effects<GossipEffect> out) {
        peer.mutedUntilMillis = now + MUTES.pauseMillis(peer.mutes);
        peer.mutes++;
        peer.withheld = 0;
        peer.withheldInARow = 0;
        penalise(peer, "withholding", WITHHOLDING_WEIGHT, out);
        observe(peer, "withholding", out);
    }

    private static void noise(PeerState peer, boolean tooMuch, String reason, Effects<GossipEffect> out) {
        if (tooMuch) {
            penalise(peer, reason, NOISE_WEIGHT, out);
            observe(peer, reason, out);
        }
    }

    private static void penalise(PeerState peer, String reason, int weight, Effects<GossipEffect> out) {
        if (peer.linked) {
            out.add(new GossipEffect.Penalise(peer.id, reason, weight));
        }
    }

    private static void observe(PeerState peer, String reason, Effects<GossipEffect> out) {
        out.add(new GossipEffect.Observe(peer.id, EvidenceClass.GOSSIP, 0, 1, reason));
    }
}
