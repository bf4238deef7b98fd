package org.nonos.mesh.gossip;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.gossip.GossipEffect.Count;
import org.nonos.mesh.gossip.GossipEffect.Counter;
import org.nonos.mesh.gossip.GossipEffect.Refused;
import org.nonos.mesh.proof.receipt.InvalidReason;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/** What becomes of an item once it has its verdict: accepted within its origin's rate, blamed on its bringers, or forgotten. */
final class VerdictHandler {

    private static final Set<String> RINGLESS =
            Set.of(InvalidReason.RING_UNKNOWN.code(), InvalidReason.KEY_UNKNOWN.code());

    private final Agenda agenda;
    private final TrustView trust;
    private final Pacing pacing;
    private final KnownIds known;
    private final RecentItems recent;
    private final PendingItems pending;
    private final Credits credits;
    private final Spread spread;

    VerdictHandler(
            Agenda agenda,
            TrustView trust,
            Pacing pacing,
            KnownIds known,
            RecentItems recent,
            PendingItems pending,
            Credits credits,
            Spread spread) {
        this.agenda = agenda;
        this.trust = trust;
        this.pacing = pacing;
        this.known = known;
        this.recent = recent;
        this.pending = pending;
        this.credits = credits;
        this.spread = spread;
    }

    void decide(TrackedItem item, ItemVerdict verdict, long now, Effects<GossipEffect> out) {
        switch (verdict) {
            case ItemVerdict.Valid(Optional<NodeId> origin) -> valid(item, origin, now, out);
            case ItemVerdict.Invalid(String reason) -> invalid(item, reason, now, out);
            case ItemVerdict.Undecided(String reason) -> {
                forget(item, reason, out);
                if (RINGLESS.contains(reason)) {
                    item.bringers.forEach(peer -> peer.ringless.keep(item.item, now));
                }
            }
        }
    }

    private void valid(TrackedItem item, Optional<NodeId> origin, long now, Effects<GossipEffect> out) {
        PeerState source = item.source;
        if (ItemRules.of(item.item.kind()).worth() == ItemRules.Worth.CREDITED_PROOF) {
            credits.receiptVerified(origin, source, now, out);
        }
        if (item.isAttachedProof() && !item.slowProof) {
            origin.ifPresent(publisher -> pacing.publishers().charge(publisher, now));
            accept(item, now, out);
            return;
        }
        long wait = source == null || !item.publishers.isEmpty() || origin.isEmpty()
                ? 0
                : pacing.reserveOrigin(origin.get(), source.id, item, now);
        if (wait == Pacer.TOO_LONG) {
            forget(item, "origin-rate", out);
        } else if (wait == 0) {
            accept(item, now, out);
        } else {
            item.phase = TrackedItem.Phase.WAITING;
            agenda.add(now + wait, (then, effects) -> tokensDue(item, then, effects));
        }
    }

    private void tokensDue(TrackedItem item, long now, Effects<GossipEffect> out) {
        if (item.phase == TrackedItem.Phase.WAITING) {
            accept(item, now, out);
        }
    }

    void accept(TrackedItem item, long now, Effects<GossipEffect> out) {
        pending.remove(item);
        item.phase = TrackedItem.Phase.ACCEPTED;
        known.addSeen(item, now);
        recent.add(item, now);
        PeerState source = item.source;
        // Anybody can make valid proofs under a junk key, so bringing one earns nothing.
        if (source != null && !item.isAttachedProof()) {
            credits.broughtFirst(source, now, out);
        }
        out.add(new Count(Counter.ACCEPTED, item.item.kind(), 1));
        item.publishers.forEach(ask -> out.add(new GossipEffect.Published(ask, Decoded.ok(item.id))));
        out.add(new GossipEffect.Deliver(
                item.id, item.item, Optional.ofNullable(source).map(peer -> peer.id), now - item.heardMillis));
        spread.accepted(item, now, out);
    }

    private void invalid(TrackedItem item, String reason, long now, Effects<GossipEffect> out) {
        pending.remove(item);
        known.addInvalid(item, now);
        item.bringers.forEach(peer -> {
            trust.disproved(peer.id, now);
            Conduct.invalidItem(peer, item, out);
        });
        if (item.costUnits > 0) {
            disproved(item, now, out);
        }
        refuse(item, reason, out);
    }

    /** A false proof costs those who brought it a multiple of the work, and what else they brought. */
    private void disproved(TrackedItem item, long now, Effects<GossipEffect> out) {
        item.bringers.forEach(peer -> pacing.fine(peer.id, item.costUnits, now));
        pending.notBegun(other -> isTheirsAlone(other, item, now)).forEach(other -> {
            forget(other, "source-disproved", out);
        });
    }

    /** A proof that a bringer of the false one has brought, and otherwise only peers that are disproved as well. */
    private boolean isTheirsAlone(TrackedItem other, TrackedItem disproved, long nowMillis) {
        return other.costUnits > 0
                && !Collections.disjoint(other.bringers, disproved.bringers)
                && other.bringers.stream().allMatch(peer -> trust.isDisproved(peer.id, nowMillis));
    }

    /** As if it had never come; it may come again. */
    private void forget(TrackedItem item, String reason, Effects<GossipEffect> out) {
        pending.drop(item);
        refuse(item, reason, out);
    }

    private static void refuse(TrackedItem item, String reason, Effects<GossipEffect> out) {
        out.addAll(Refused.item(reason, item.item.kind()));
        item.publishers.forEach(ask -> out.add(GossipEffect.Published.refused(ask, reason)));
    }
}
