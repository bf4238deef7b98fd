package org.nonos.mesh.state.catalogue;

import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** Says which receipts can settle the proofs that a manifest requires. One receipt settles each kind. */
public final class RequiredProofs {

    private static final int PUBLISHED = ReceiptKind.PUBLISHED.wireNumber();

    private RequiredProofs() {}

    /** The publisher's signature, without which there is no manifest, says already what a receipt of this kind says. */
    static boolean isSignedFor(int kind) {
        return kind == PUBLISHED;
    }

    static boolean isOfRequiredKind(ReceiptFacts receipt, Manifest manifest) {
        return manifest.description().requiredProofs().contains(receipt.kindNumber());
    }

    /**
     * Whether the receipt can settle a proof of its kind for this manifest. A publication's is the publisher's own under its name: that
     * one verifies everywhere and at any time, whatever rings and keys a node knows.
     */
    public static boolean counts(ReceiptFacts receipt, Manifest manifest) {
        return receipt.capsuleId().equals(manifest.capsuleId())
                && (!isSignedFor(receipt.kindNumber())
                        || receipt.prover()
                                .filter(manifest.description().publisher()::equals)
                                .isPresent());
    }
}
