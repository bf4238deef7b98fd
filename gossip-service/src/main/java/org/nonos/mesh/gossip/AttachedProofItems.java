package org.nonos.mesh.gossip;

import org.nonos.mesh.proof.attached.ProvedCapsule;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Decoded;

/** Verifies a manifest together with the proof that its publisher has attached. */
record AttachedProofItems(ProofCycles cycles) implements ItemVerifier {

    @Override
    public ItemVerdict verify(byte[] payload, long nowMillis) {
        return switch (ProvedCapsule.decode(payload)) {
            case Decoded.Refused<ProvedCapsule>(String code, String _) -> ItemVerdict.refused(code);
            case Decoded.Ok<ProvedCapsule>(ProvedCapsule item) -> verify(item, cycles.cycleAt(nowMillis));
        };
    }

    private static ItemVerdict verify(ProvedCapsule item, long cycle) {
        // Otherwise anybody could spend a trusted publisher's budget by replaying her old proofs.
        if (item.receipt().lastGossipCycle() < cycle) {
            return new ItemVerdict.Undecided("out-of-date");
        }
        return item.receipt()
                .verify(item.manifest())
                .map(ReceiptItems::refusal)
                .orElseGet(() -> ItemVerdict.valid(item.manifest().description().publisher()));
    }
}
