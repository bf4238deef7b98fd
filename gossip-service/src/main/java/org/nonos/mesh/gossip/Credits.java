package org.nonos.mesh.gossip;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;

/** What speaks for a peer. First deliveries are summed up, in a node with many links over ever longer times. */
final class Credits {

    private static final long FIRST_MILLIS = 5_000;
    private static final long LONGEST_MILLIS = 1_800_000;

    /** Each report costs the trust layer a commit, so receipts that follow each other are summed up for this long. */
    private static final long RECEIPTS_MILLIS = 1_000;

    private static final int MAX_PROVERS = 64;

    private final Peers peers;
    private final TrustView trust;
    private final Choking choking;
    private final Agenda.Alarm due;
    private final Agenda.Alarm receiptsDue;
    private final Map<NodeId, Integer> receiptsBrought = new LinkedHashMap<>();
    private final Map<NodeId, Integer> receiptsProved = new LinkedHashMap<>();
    private long nextReceiptsMillis = Long.MIN_VALUE;
    private long intervalMillis = FIRST_MILLIS;

    Credits(Agenda agenda, Peers peers, TrustView trust, Choking choking) {
        this.peers = peers;
        this.trust = trust;
        this.choking = choking;
        this.due = agenda.alarm((_, out) -> settleAll(out));
        this.receiptsDue = agenda.alarm(this::settleReceipts);
    }

    void broughtFirst(PeerState peer, long now, Effects<GossipEffect> out) {
        peer.firstBrought++;
        due.setBy(now + (peers.areFew() ? FIRST_MILLIS : intervalMillis));
        choking.broughtFirst(peer, now, out);
    }

    /**
     * A receipt opens the fast lane for its prover, and for the peer that brought it first. As evidence it speaks for its prover; where the
     * prover has no name, for that peer.
     */
    void receiptVerified(Optional<NodeId> prover, @Nullable PeerState source, long now, Effects<GossipEffect> out) {
        prover.ifPresent(node -> trust.provedItself(node, now));
        if (source == null) {
            return;
        }
        trust.provedItself(source.id, now);
        receiptsBrought.merge(source.id, 1, Integer::sum);
        if (counts(source, now)) {
            receiptsProved.merge(prover.orElse(source.id), 1, Integer::sum);
        }
        if (now >= nextReceiptsMillis || receiptsProved.size() >= MAX_PROVERS) {
            settleReceipts(now, out);
        } else {
            receiptsDue.setBy(nextReceiptsMillis);
        }
    }

    /** Good proofs outweigh lies, so the bounded fast lane must not let a stranger collect them faster than its tier allows. */
    private boolean counts(PeerState source, long now) {
        return trust.isFast(source.id) || source.creditPacer.take(now, Pacer.Rate.ofSource(trust.tier(source.id)));
    }

    private void settleReceipts(long now, Effects<GossipEffect> out) {
        receiptsDue.cancel();
        nextReceiptsMillis = now + RECEIPTS_MILLIS;
        receiptsBrought.forEach((peer, count) -> out.add(new GossipEffect.BroughtReceipts(peer, count)));
        receiptsProved.forEach((node, count) ->
                out.add(new GossipEffect.Observe(node, EvidenceClass.PROOF, count, 0, "verified-receipt")));
        receiptsBrought.clear();
        receiptsProved.clear();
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
