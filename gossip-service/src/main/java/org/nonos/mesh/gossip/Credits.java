package org.nonos.mesh.gossip;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;

/** What speaks for a peer. First deliveries are summed up, in a node with many links over ever longer times. */
final class Credits {

    private static final long FIRST_MILLIS = 5_000;
    private static final long LONGEST_MILLIS = 1_800_000;

    private final Peers peers;
    private final TrustView trust;
    private final Choking choking;
    private final Agenda.Alarm due;
    private long intervalMillis = FIRST_MILLIS;

    Credits(Agenda agenda, Peers peers, TrustView trust, Choking choking) {
        this.peers = peers;
        this.trust = trust;
        this.choking = choking;
        this.due = agenda.alarm((_, out) -> settleAll(out));
    }

    void broughtFirst(PeerState peer, long now, Effects<GossipEffect> out) {
        peer.firstBrought++;
        due.setBy(now + (peers.areFew() ? FIRST_MILLIS : intervalMillis));
        choking.broughtFirst(peer, now, out);
    }

    /** A receipt speaks for its prover; where the prover has no name, for the peer that brought it first. */
    void receiptVerified(Optional<NodeId> prover, @Nullable PeerState source, Effects<GossipEffect> out) {
        Optional<NodeId> bringer = Optional.ofNullable(source).map(peer -> peer.id);
        bringer.ifPresent(peer -> out.add(new GossipEffect.BroughtReceipt(peer)));
        prover.or(() -> bringer).ifPresent(credited -> {
            trust.provedItself(credited);
            if (source != null) {
                out.add(new GossipEffect.Observe(credited, EvidenceClass.PROOF, 1, 0, "verified-receipt"));
            }
        });
    }

    /** Tells trust what has been summed up. */
    void settle(PeerState peer, Effects<GossipEffect> out) {
        if (peer.firstBrought > 0) {
            out.add(new GossipEffect.Observe(peer.id, EvidenceClass.GOSSIP, peer.firstBrought, 0, "first-seen-valid"));
            peer.firstBrought = 0;
        }
    }

    private void settleAll(Effects<GossipEffect> out) {
        peers.all().forEach(peer -> settle(peer, out));
        intervalMillis = peers.areFew() ? FIRST_MILLIS : Math.min(LONGEST_MILLIS, 2 * intervalMillis);
    }
}
