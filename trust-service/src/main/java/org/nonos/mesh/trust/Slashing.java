package org.nonos.mesh.trust;

import java.util.List;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.trust.ring.RingProtocol;

/** Holds it against a node that its proof key has attested two things in one slot. */
final class Slashing {

    static final String DOUBLE_SIGNALLED = "double-signalled";

    private final RingProtocol rings;
    private final OwnObservations observations;
    private final Witness witness;
    private final SlashedSlots slots = new SlashedSlots();

    Slashing(RingProtocol rings, OwnObservations observations, Witness witness) {
        this.rings = rings;
        this.observations = observations;
        this.witness = witness;
    }

    boolean restore(Write row, byte[] value) {
        return slots.restore(row, value);
    }

    /** Held once against whoever answers for the key; where nobody is known to, nothing is remembered. */
    void slash(Bytes32 slot, byte[] key, Clocks now, Step out) {
        List<NodeId> owners = rings.ownersOf(key);
        if (slots.contains(slot) || owners.isEmpty()) {
            out.refused(owners.isEmpty() ? "slashed-unknown" : "slashed-already");
            return;
        }
        out.write(TrustTables.slashed(slot, now.believedMillis()));
        slots.add(slot, now.believedMillis()).ifPresent(oldest -> out.write(TrustTables.unslashed(oldest)));
        List<Observation> seen = owners.stream()
                .map(owner -> new Observation(owner, EvidenceClass.PROOF, 0, outweighing(owner), DOUBLE_SIGNALLED))
                .toList();
        witness.observe(seen, now, out);
    }

    /** Losses that weigh twice what it has gained: this is done on purpose only, so no history makes up for it. */
    private long outweighing(NodeId node) {
        Aggregate proofs = observations.of(node).get(EvidenceClass.PROOF);
        double good = proofs == null ? 0 : proofs.reputation().good();
        return Math.min(Observation.MAX_UNITS, 1 + (long) Math.ceil(2 * good / ClassPolicy.PROOF.lossWeight()));
    }
}
