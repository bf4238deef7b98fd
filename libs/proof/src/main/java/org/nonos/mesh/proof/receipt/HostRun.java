package org.nonos.mesh.proof.receipt;

import java.util.Optional;
import org.nonos.mesh.proof.Attestation;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Describes the receipt in which a node's host attests a run of its own (docs/spec/host-runs.md). */
public final class HostRun {

    /** A statement may be this old when its proof is ready, because the receipt counts from the statement's cycle. */
    public static final long LIFETIME_CYCLES = 1_440;

    private HostRun() {}

    /** Describes the receipt for a run that the host has attested in this cycle. */
    public static ReceiptIssuer.Wish wish(Bytes32 capsule, long cycle, Optional<Bytes32> evidence) {
        return new ReceiptIssuer.Wish(
                ReceiptKind.HOST_RUN, capsule, cycle, LIFETIME_CYCLES, evidence.orElse(Bytes32.ZERO));
    }

    /** Returns the capsule that a receipt names as its evidence. Naming a capsule proves nothing until its {@link RunStatement} is checked. */
    public static Optional<Bytes32> evidenceOf(Attestation said) {
        return Optional.of(said.anchor()).filter(id -> said.kind() == ReceiptKind.HOST_RUN && !id.equals(Bytes32.ZERO));
    }
}
