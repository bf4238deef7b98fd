package org.nonos.mesh.state;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.RecordIntake.Result;

/**
 * The proofs that a fetch lacks: asked of one holder at a time, and those that the fetch can do without of each holder
 * once.
 */
final class ProofRequests {

    private final Manifest manifest;
    private final ReceiptTable receipts;
    private final RecordIntake intake;
    private final Set<NodeId> proofless = new HashSet<>();
    private boolean waits;

    /** What a holder's receipts were worth. */
    enum Worth {
        ENOUGH,
        /** Without more, the capsule may not be used. */
        TOO_LITTLE,
        /** One of them is forged. */
        FALSE
    }

    ProofRequests(Manifest manifest, ReceiptTable receipts, RecordIntake intake) {
        this.manifest = manifest;
        this.receipts = receipts;
        this.intake = intake;
    }

    /** The leg to ask now. */
    Optional<Leg> next(List<Leg> open) {
        if (waits || receipts.proofsComplete(manifest)) {
            return Optional.empty();
        }
        return open.stream()
                .filter(leg -> !proofless.contains(leg.holder()) || !receipts.isProven(manifest))
                .findFirst();
    }

    void asked() {
        waits = true;
    }

    /** The leg has answered, or will not any more. */
    void settled() {
        waits = false;
    }

    Worth take(NodeId holder, List<byte[]> encoded, Effects<StateEffect> out) {
        for (byte[] receipt : encoded) {
            if (receipts.proofsComplete(manifest)) {
                return Worth.ENOUGH;
            }
            if (intake.receipt(receipt, true, out) == Result.FALSE) {
                return Worth.FALSE;
            }
        }
        if (!receipts.isProven(manifest)) {
            return Worth.TOO_LITTLE;
        }
        if (!receipts.proofsComplete(manifest)) {
            proofless.add(holder);
        }
        return Worth.ENOUGH;
    }
}
