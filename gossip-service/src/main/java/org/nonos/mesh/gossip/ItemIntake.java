package org.nonos.mesh.gossip;

import java.util.Optional;
import org.nonos.mesh.gossip.GossipEffect.Count;
import org.nonos.mesh.gossip.GossipEffect.Counter;
import org.nonos.mesh.gossip.GossipEffect.Refused;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;

/** A peer's item from its arrival to the queue for a verifier: deduplication, room, its source's tokens and delay. */
final class ItemIntake {

    private final Salts salts;
    private final Agenda agenda;
    private final TrustView trust;
    private final Pacing pacing;
    private final KnownIds known;
    private final RecentItems recent;
    private final PendingItems pending;
    private final Wants wants;
    private final Conduct conduct;
    private final VerificationQueue verification;

    ItemIntake(
            Salts salts,
            Agenda agenda,
            TrustView trust,
            Pacing pacing,
            KnownIds known,
            RecentItems recent,
            PendingItems pending,
            Wants wants,
            Conduct conduct,
            VerificationQueue verification) {
        this.salts = salts;
        this.agenda = agenda;
        this.trust = trust;
        this.pacing = pacing;
        this.known = known;
        this.recent = recent;
        this.pending = pending;
        this.wants = wants;
        this.conduct = conduct;
        this.verification = verification;
    }

    void pushed(PeerState peer, GossipFrame.Push push, long now, Effects<GossipEffect> out) {
        if (push.skipped() > 0) {
            out.add(new Refused("unknown-kind"));
        }
        for (GossipItem item : push.items()) {
            out.add(new Count(Counter.RECEIVED, item.kind(), 1));
            Bytes32 id = item.id();
            long salted = salts.ours(id);
            Optional<Wants.Want> want = wants.arrived(salted, peer, now);
            if (known.isInvalid(id)) {
                trust.disproved(peer.id, now);
                Conduct.knownInvalidItem(peer, item.kind(), out);
            } else if (leavesSlowLane(peer, id, now)) {
                broughtFirst(peer, item, id, salted, want, now, out);
            } else if (pending.find(id).isPresent() || known.heardAgain(item, id, now)) {
                out.add(new Count(Counter.DUPLICATE, item.kind(), 1));
                broughtAgain(peer, id, salted, now);
            } else if (item.kind() == GossipKind.ATTACHED_PROOF
                    && !pacing.publishers().admit(peer.id, item, now)) {
                broughtSlowProof(peer, item, salted, want, now, out);
            } else {
                broughtFirst(peer, item, id, salted, want, now, out);
            }
        }
    }

    /** A peer that has no allowance must not keep a trusted publisher's proof in the slow lane by bringing it first. */
    private boolean leavesSlowLane(PeerState peer, Bytes32 id, long now) {
        Optional<TrackedItem> promoted = pending.find(id)
                .filter(item -> item.slowProof && item.awaitsVerification() && item.publishers.isEmpty())
                .filter(item -> pacing.publishers().admit(peer.id, item.item, now));
        promoted.ifPresent(pending::drop);
        return promoted.isPresent();
    }

    /** It takes none of the peer's tokens: an honest peer forwards valid junk, and its other items must not wait for that. */
    private void broughtSlowProof(
            PeerState peer,
            GossipItem item,
            long salted,
            Optional<Wants.Want> want,
            long now,
            Effects<GossipEffect> out) {
        if (trust.isDisproved(peer.id, now)) {
            out.addAll(Refused.item("source-disproved", item.kind()));
        } else if (peer.pendingSlowProofs >= SlowProofs.MAX_PENDING_PER_PEER
                || !pending.hasRoom(peer, item.encodedBytes())) {
            out.addAll(Refused.item("slow-proofs-full", item.kind()));
        } else {
            long heard = want.map(wanted -> wanted.firstMillis).orElse(now);
            hold(pending.trackSlowProof(item, item.id(), salted, heard, peer), peer, want, 0, now);
        }
    }

    /** What this peer brought before its ring or key was known comes in as if it brought it now, and is charged to it again. */
    void ringsChanged(PeerState peer, long now, Effects<GossipEffect> out) {
        for (GossipItem item : peer.ringless.takeAll(now)) {
            Bytes32 id = item.id();
            boolean isHere = pending.find(id).isPresent() || known.heardAgain(item, id, now);
            if (!isHere && !known.isInvalid(id)) {
                broughtFirst(peer, item, id, salts.ours(id), Optional.empty(), now, out);
            }
        }
    }

    /** A peer has an item. If the item still waits and the peer is better trusted, that speaks for it. */
    void announced(PeerState peer, long salted, int ageMinutes, long now, Effects<GossipEffect> out) {
        Optional<TrackedItem> accepted = recent.find(salted);
        if (accepted.isPresent()) {
            accepted.get().knownBy.set(peer.slot);
            return;
        }
        Optional<Bytes32> id = known.bySalted(salted);
        if (id.isPresent()) {
            pending.find(id.get()).ifPresent(item -> hasIt(peer, item, now));
        } else {
            wants.announced(peer, salted, ageMinutes, now, out);
        }
    }

    private void broughtAgain(PeerState peer, Bytes32 id, long salted, long now) {
        Optional<TrackedItem> item = pending.find(id).or(() -> recent.find(salted));
        // A member's stream can outrun the cache, so a late first copy looks like a repetition there.
        if (item.isEmpty() ? !peer.member : item.get().bringers.contains(peer)) {
            conduct.repeated(peer, now);
        }
        item.ifPresent(tracked -> {
            tracked.broughtBy(peer);
            hurryFor(peer, tracked, now);
            hasIt(peer, tracked, now);
            raiseFor(peer, tracked, now);
        });
    }

    /** A slow peer must not keep an item out of the fast lane by bringing it first. */
    private void hurryFor(PeerState peer, TrackedItem item, long now) {
        if (item.phase == TrackedItem.Phase.HELD
                && !item.fast
                && peer != item.source
                && item.bringers.contains(peer)
                && pacing.workWaitMillis(peer.id, item.costUnits, now) == 0
                && pacing.fastLane().admit(peer.id, item.item.kind(), now)) {
            pacing.chargeWork(peer.id, item.costUnits, now);
            item.fast = true;
            verification.add(item, Optional.of(peer.id), trust.standing(peer.id, now));
        }
    }

    /** Whoever raises an item has brought it, so it answers for it too, and the work is charged to it. */
    private void raiseFor(PeerState peer, TrackedItem item, long now) {
        SourceClass standing = trust.standing(peer.id, now);
        if (standing != SourceClass.STRANGER
                && item.phase == TrackedItem.Phase.QUEUED
                && item.bringers.contains(peer)
                && pacing.workWaitMillis(peer.id, item.costUnits, now) == 0
                && verification.raise(item, Optional.of(peer.id), standing)) {
            pacing.chargeWork(peer.id, item.costUnits, now);
        }
    }

    private void hasIt(PeerState peer, TrackedItem item, long now) {
        item.knownBy.set(peer.slot);
        if (item.phase != TrackedItem.Phase.HELD || item.slowProof) {
            return;
        }
        long release = now + Math.max(trust.delayMillis(peer.id), pacing.workWaitMillis(peer.id, item.costUnits, now));
        if (release < item.releaseMillis) {
            pacing.chargeWork(peer.id, item.costUnits, now);
            item.releaseMillis = release;
            planRelease(item.id, release);
        }
    }

    private void broughtFirst(
            PeerState peer,
            GossipItem item,
            Bytes32 id,
            long salted,
            Optional<Wants.Want> want,
            long now,
            Effects<GossipEffect> out) {
        boolean reserved = pending.hasReservedRoom(peer, item.encodedBytes())
                && pacing.reserved().take(peer.id, item, now);
        if (!reserved && !pending.hasRoom(peer, item.encodedBytes())) {
            out.addAll(Refused.item("pending-full", item.kind()));
            return;
        }
        boolean admitted = pacing.fastLane().admit(peer.id, item.kind(), now);
        long tokens = reserved || admitted ? 0 : pacing.reserveSource(peer.id, TrackedItem.bestLane(item), now);
        if (tokens == Pacer.TOO_LONG) {
            out.addAll(Refused.item("source-rate", item.kind()));
            return;
        }
        long work = pacing.reserveWork(peer.id, pending.costUnits(item), now);
        if (work == Pacer.TOO_LONG) {
            out.addAll(Refused.item("verification-budget", item.kind()));
            return;
        }
        long heard = want.map(wanted -> wanted.firstMillis).orElse(now);
        TrackedItem tracked = pending.track(item, id, salted, heard, peer);
        tracked.fast = admitted || trust.isFast(peer.id);
        hold(tracked, peer, want, Math.max(tokens, work), now);
    }

    private void hold(TrackedItem tracked, PeerState peer, Optional<Wants.Want> want, long waitMillis, long now) {
        want.ifPresent(wanted -> wanted.markAnnouncers(tracked));
        tracked.earlierMinutes = want.filter(wanted -> wanted.heardFrom.contains(peer))
                .map(wanted -> wanted.ageMinutes)
                .orElse(0);
        boolean prompt = tracked.fast || pacing.fastLane().skipsDelay(peer.id, tracked.item.kind(), now);
        long bestDelay = prompt ? 0 : trust.delayMillis(peer.id);
        tracked.releaseMillis = now + Math.max(bestDelay, waitMillis);
        if (tracked.releaseMillis == now) {
            queue(tracked, now);
        } else {
            planRelease(tracked.id, tracked.releaseMillis);
        }
    }

    private void planRelease(Bytes32 id, long atMillis) {
        agenda.add(
                atMillis,
                (now, _) -> pending.find(id)
                        .filter(item -> item.phase == TrackedItem.Phase.HELD && item.releaseMillis <= now)
                        .ifPresent(item -> queue(item, now)));
    }

    /** On the word of the best of those who have brought it. */
    private void queue(TrackedItem item, long nowMillis) {
        NodeId best = item.bringers.getFirst().id;
        SourceClass bestStanding = SourceClass.STRANGER;
        for (PeerState peer : item.bringers) {
            SourceClass standing = trust.standing(peer.id, nowMillis);
            if (standing.compareTo(bestStanding) < 0) {
                best = peer.id;
                bestStanding = standing;
            }
        }
        verification.add(item, Optional.of(best), bestStanding);
    }
}
