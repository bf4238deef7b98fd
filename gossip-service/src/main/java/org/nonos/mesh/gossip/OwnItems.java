package org.nonos.mesh.gossip;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Takes what the layers of this node publish. */
final class OwnItems {

    private final Salts salts;
    private final KnownIds known;
    private final PendingItems pending;
    private final VerificationQueue verification;
    private final VerdictHandler verdicts;

    OwnItems(
            Salts salts,
            KnownIds known,
            PendingItems pending,
            VerificationQueue verification,
            VerdictHandler verdicts) {
        this.salts = salts;
        this.known = known;
        this.pending = pending;
        this.verification = verification;
        this.verdicts = verdicts;
    }

    /** No delay, no tokens, but our own verification all the same. */
    void publish(GossipItem item, Ask<Decoded<Bytes32>> ask, long now, Effects<GossipEffect> out) {
        publish(item, ask, false, now, out);
    }

    /** If a proof is among the items, the signatures join its batch, so that all have their verdicts in the same step. */
    void publishTogether(List<GossipInput.Publish> items, long now, Effects<GossipEffect> out) {
        boolean withProof = items.stream().anyMatch(each -> pending.costUnits(each.item()) > 0);
        items.forEach(each -> publish(each.item(), each.ask(), withProof, now, out));
    }

    private void publish(
            GossipItem item, Ask<Decoded<Bytes32>> ask, boolean withProof, long now, Effects<GossipEffect> out) {
        Bytes32 id = item.id();
        if (known.heardAgain(item, id, now)) {
            out.add(new GossipEffect.Published(ask, Decoded.ok(id)));
            return;
        }
        if (known.isInvalid(id)) {
            out.add(GossipEffect.Published.refused(ask, "known-invalid"));
            return;
        }
        Optional<TrackedItem> waiting = pending.find(id);
        if (waiting.isEmpty() && !pending.hasRoom(null, item.encodedBytes())) {
            out.add(GossipEffect.Published.refused(ask, "pending-full"));
            return;
        }
        TrackedItem tracked = waiting.orElseGet(() -> pending.track(item, id, salts.ours(id), now, null));
        if (!tracked.addPublisher(ask)) {
            out.add(GossipEffect.Published.refused(ask, "pending-full"));
            return;
        }
        switch (tracked.phase) {
            case HELD -> {
                tracked.withProof = withProof;
                verification.add(tracked, Optional.empty(), SourceClass.SELF);
            }
            case QUEUED -> verification.raise(tracked, Optional.empty(), SourceClass.SELF);
            case WAITING -> verdicts.accept(tracked, now, out);
            case VERIFYING, DROPPED, ACCEPTED -> {}
        }
    }
}
