package org.nonos.mesh.proof.attached;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.proof.Attestation;
import org.nonos.mesh.proof.ProofSystemId;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.bls.BlsUnavailableException;
import org.nonos.mesh.proof.receipt.InvalidReason;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * A receipt of the kind {@code proved}: a user's own proof, which the publisher has signed for one capsule.
 *
 * <p>The signature covers the proof's points too. Anybody can turn a Groth16 proof into another valid one, and could otherwise make any
 * number of gossip items in the publisher's name. Like its manifest, the receipt holds in every realm and at any time.
 */
public final class ProvedReceipt {

    /** One name serves both curves, because the proof names its own. */
    public static final ProofSystemId SYSTEM = new ProofSystemId("groth16-attached-v1");

    private static final long GOSSIP_CYCLES = 60;
    private static final RealmTag ANY_REALM = new RealmTag(0);
    private static final AttachedProofVerifier VERIFIER = new AttachedProofVerifier();

    private final Attestation attestation;
    private final AttachedProof proof;
    private final byte[] signature;

    private ProvedReceipt(Attestation attestation, AttachedProof proof, byte[] signature) {
        this.attestation = attestation;
        this.proof = proof;
        this.signature = signature;
    }

    /** Signs a proof without verifying it. The signer must be the manifest's publisher. */
    public static ProvedReceipt sign(Manifest manifest, AttachedProof proof, Signer publisher) {
        Attestation attestation = attestationOf(manifest);
        return new ProvedReceipt(
                attestation, proof, publisher.sign(SignatureDomain.ATTACHED_PROOF, signedPart(attestation, proof)));
    }

    /** Returns whether the capsule may be used only together with its publisher's proof. */
    public static boolean isRequiredBy(Manifest manifest) {
        return manifest.description().requiredProofs().contains(ReceiptKind.PROVED.wireNumber());
    }

    /** Returns whether {@link #verify} also checks the binding. It does for one chunk, whose shard root follows from its SHA-256. */
    public static boolean isBoundByManifest(Manifest manifest) {
        return manifest.description().chunks() == 1;
    }

    /** Returns whether the bytes are a receipt of this kind, valid or not. */
    public static boolean isOfThisKind(byte[] encoding) {
        return Receipt.decode(encoding)
                .asOptional()
                .filter(receipt -> receipt.attestation().kind() == ReceiptKind.PROVED)
                .isPresent();
    }

    /** Checks the form alone, without any curve arithmetic. A system that a later release may add is refused as {@code unknown-kind}. */
    public static Decoded<ProvedReceipt> decode(byte[] encoding) {
        return Receipt.decode(encoding).then(receipt -> {
            if (receipt.attestation().kind() != ReceiptKind.PROVED
                    || !receipt.system().equals(SYSTEM)) {
                return Decoded.refused(
                        InvalidReason.UNKNOWN_KIND.code(), "it is not an attached proof of a known system");
            }
            ByteReader in = new ByteReader(receipt.proof().toArray());
            byte[] signature = in.bytes(Signatures.SIGNATURE_BYTES);
            byte[] points = in.bytes(in.remaining());
            return in.finish(() -> receipt.publicInputs().toArray())
                    .then(statement -> AttachedProof.decode(statement, points))
                    .then(proof -> Decoded.ok(new ProvedReceipt(receipt.attestation(), proof, signature)));
        });
    }

    /** Returns why this is no valid proof of the manifest's publisher, or nothing if it is one. The pairing is checked last. */
    public Optional<InvalidReason> verify(Manifest manifest) {
        boolean signed = isRequiredBy(manifest)
                && attestation.equals(attestationOf(manifest))
                && Signatures.verify(
                        manifest.description().publisher(),
                        SignatureDomain.ATTACHED_PROOF,
                        signedPart(attestation, proof),
                        signature);
        if (!signed || contradicts(manifest)) {
            return Optional.of(InvalidReason.BINDING_FALSE);
        }
        try {
            return VERIFIER.verify(proof).isOk() ? Optional.empty() : Optional.of(InvalidReason.PROOF_FALSE);
        } catch (BlsUnavailableException e) {
            return Optional.of(InvalidReason.UNKNOWN_SYSTEM);
        }
    }

    /** The parities of a single chunk are copies of it. */
    private boolean contradicts(Manifest manifest) {
        int shards = manifest.description().layout().shardsOf(0);
        return isBoundByManifest(manifest) && !manifest.describes(List.of(Collections.nCopies(shards, contentHash())));
    }

    private static Attestation attestationOf(Manifest manifest) {
        long cycle = Math.min(manifest.description().publishedCycle(), Long.MAX_VALUE - GOSSIP_CYCLES);
        return new Attestation(
                ANY_REALM, ReceiptKind.PROVED, manifest.capsuleId(), cycle, cycle + GOSSIP_CYCLES, Bytes32.ZERO);
    }

    private static byte[] signedPart(Attestation attestation, AttachedProof proof) {
        return Hashes.domain("attached-proof", attestation.toArray(), proof.encode())
                .toArray();
    }

    public AttachedProof proof() {
        return proof;
    }

    /** Returns the SHA-256 of the bytes that the proof is about. */
    public Bytes32 contentHash() {
        return proof.contentHash();
    }

    /** Returns the last cycle in which gossip spreads it. After that, nodes ask for it. */
    public long lastGossipCycle() {
        return attestation.expiryCycle();
    }

    public byte[] encode() {
        byte[] signed =
                new ByteWriter().bytes(signature).bytes(proof.proofBytes()).toArray();
        return new Receipt(SYSTEM, attestation, PublicBytes.of(proof.statementBytes()), PublicBytes.of(signed))
                .encode();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ProvedReceipt that && Arrays.equals(encode(), that.encode());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(signature);
    }
}
