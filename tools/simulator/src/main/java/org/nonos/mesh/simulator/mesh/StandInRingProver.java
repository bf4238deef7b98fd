package org.nonos.mesh.simulator.mesh;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.proof.Attestation;
import org.nonos.mesh.proof.ProverKey;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.Statement;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.proof.receipt.ReceiptIssuer;
import org.nonos.mesh.proof.receipt.SlotStore;
import org.nonos.mesh.proof.triptych.Ring;
import org.nonos.mesh.proof.triptych.Triptych;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Receipts over a ring without the work of proving. The statement, with its tag and trace point, is real. The proof has the
 * bytes of the first one over that ring, and all nodes are told that it holds; change a byte of the receipt and it goes to
 * the real verifier, which refutes it.
 */
record StandInRingProver(
        Triptych system, ProverKey key, SlotStore slots, SharedVerdicts verdicts, RandomGenerator random) {

    /** Empty where the key is not in the ring, or has no slot left. */
    Optional<Receipt> issue(ReceiptIssuer.Wish wish, Ring ring) {
        if (ring.placeOf(key.commitment()).isEmpty()) {
            return Optional.empty();
        }
        Attestation attestation = new Attestation(
                key.realm(),
                wish.kind(),
                wish.capsule(),
                wish.cycle(),
                wish.cycle() + wish.lifetimeCycles(),
                Bytes32.ZERO);
        Bytes32 what = Hashes.sha256(attestation.toArray(), ring.root().toArray());
        return slots.take(wish.cycle(), what, 0, system.limits().slotsPerCycle()).stream()
                .mapToObj(slot -> {
                    Statement statement = system.state(attestation, ring, slot, key);
                    PublicBytes proof =
                            verdicts.vouchFor(statement, ring.root(), () -> system.prove(statement, key, random));
                    return new Receipt(system.id(), attestation, statement.publicInputs(), proof);
                })
                .findFirst();
    }
}
