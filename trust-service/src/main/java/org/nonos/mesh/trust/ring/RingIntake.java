package org.nonos.mesh.trust.ring;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.wire.Decoded;

/** Brings a ring record from bytes to a valid ring: checks it, and lets it wait for the keys of its members. */
final class RingIntake {

    /** Gets each valid ring. */
    interface Taker {
        void take(AcceptedRing ring, boolean fromPeer, Clocks now, Effects<RingEffect> out);
    }

    private final RingChecks checks;
    private final KeyCheck keyCheck;
    private final Function<NodeId, Optional<ProofKey>> known;
    private final WaitingRings waiting;
    private final Taker taker;

    RingIntake(
            RingChecks checks,
            KeyCheck keyCheck,
            Function<NodeId, Optional<ProofKey>> known,
            WaitingRings waiting,
            Taker taker) {
        this.checks = checks;
        this.keyCheck = keyCheck;
        this.known = known;
        this.waiting = waiting;
        this.taker = taker;
    }

    /** The signature is looked at last. */
    Decoded<RingRecord> read(byte[] bytes, boolean fromPeer, long wallMillis) {
        return RingRecord.decodeStored(bytes).then(claimed -> {
            String fault =
                    waiting.holds(claimed, fromPeer) ? "ring-known" : checks.cheapFault(claimed, fromPeer, wallMillis);
            return fault.isEmpty()
                    ? RingRecord.decode(bytes)
                    : Decoded.refused(fault, "a ring record that is not wanted");
        });
    }

    void offered(RingRecord record, @Nullable NodeId holder, Clocks now, Effects<RingEffect> out) {
        consider(new RingProposal(record, holder, known), now, out);
    }

    /** Discovery has told a key, and it holds. */
    void keyLearned(NodeId node, ProofKey key, Clocks now, Effects<RingEffect> out) {
        waiting.told(node, key);
        considerComplete(now, out);
    }

    /** False at the first key that its member has not bound. */
    boolean keysFetched(MissingKeys asked, Map<NodeId, ProofKey> keys, Clocks now, Effects<RingEffect> out) {
        RingProposal proposal = waiting.find(asked).orElse(null);
        boolean honest = true;
        for (NodeId member : asked.members()) {
            ProofKey key = keys.get(member);
            if (proposal == null || key == null || !proposal.lacks(member)) {
                continue;
            }
            if (!keyCheck.holds(member, key)) {
                out.add(new RingEffect.Refused("proof-key-false"));
                honest = false;
                break;
            }
            proposal.fetched(member, key);
            waiting.told(member, key);
        }
        considerComplete(now, out);
        return honest;
    }

    private void considerComplete(Clocks now, Effects<RingEffect> out) {
        waiting.take(one -> one.missing() == 0).forEach(one -> consider(one, now, out));
    }

    private void consider(RingProposal proposal, Clocks now, Effects<RingEffect> out) {
        String fault = checks.cheapFault(proposal.record(), proposal.isFromPeer(), now.wallMillis());
        if (fault.isEmpty() && proposal.missing() > 0) {
            fault = waiting.add(proposal) ? "" : "rings-waiting-full";
        } else if (fault.isEmpty()) {
            AcceptedRing ring = proposal.toRing();
            fault = checks.flaw(ring);
            if (fault.isEmpty()) {
                taker.take(ring, proposal.isFromPeer(), now, out);
            } else if (fault.equals(RingChecks.WRONG_ROOT) && proposal.fetchAll()) {
                waiting.add(proposal);
            }
        }
        if (!fault.isEmpty()) {
            out.add(new RingEffect.Refused(fault));
        }
    }
}
