package org.nonos.mesh.state.fetch;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.intake.PrivateIntake;
import org.nonos.mesh.state.intake.RecordIntake.Result;

/**
 * The proofs that a fetch lacks: asked of one holder at a time, and those that the fetch can do without of each holder
 * once.
 */
final class ProofRequests {

    private final Manifest manifest;
    private final Catalogue catalogue;
    private final PrivateIntake intake;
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

    ProofRequests(Manifest manifest, Catalogue catalogue, PrivateIntake intake) {
        this.manifest = manifest;
        this.catalogue = catalogue;
        this.intake = intake;
    }

    /** The leg to ask now. */
    Optional<Leg> next(List<Leg> open) {
        if (waits || catalogue.missingProofs(manifest).isEmpty()) {
            return Optional.empty();
        }
        return open.stream()
                .filter(leg -> !proofless.contains(leg.holder()) || !catalogue.isProven(manifest))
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
            if (catalogue.missingProofs(manifest).isEmpty()) {
                return Worth.ENOUGH;
            }
            if (intake.proof(manifest, receipt, out) == Result.FALSE) {
                return Worth.FALSE;
            }
        }
        if (!catalogue.isProven(manifest)) {
            return Worth.TOO_LITTLE;
        }
        if (!catalogue.missingProofs(manifest).isEmpty()) {
            proofless.add(holder);
        }
        return Worth.ENOUGH;
    }
}
