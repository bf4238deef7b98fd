package org.nonos.mesh.proof.triptych;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.proof.HedgedNonces;
import org.nonos.mesh.proof.ProverKey;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.bls.DomainTag;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Signs one message as an unnamed member of a ring, with the proof of {@link Triptych}. The bases of the tag are hashed from the ring and
 * the message. A key therefore has exactly one tag for a message, and its tags for different messages are unrelated.
 *
 * <p>A signature is J ‖ E ‖ proof. The trace factor is always 1, so a key has only one E for a message, and signing twice exposes nobody.
 * {@code docs/spec/approvals.md} specifies the construction.
 */
public final class RingSignatures {

    private static final DomainTag TAG_BASE =
            new DomainTag("NONOS-MESH-V1-RING-SIGNATURE-TAG-BASE-BLS12381G1_XMD:SHA-256_SSWU_RO_");
    private static final DomainTag TRACE_BASE =
            new DomainTag("NONOS-MESH-V1-RING-SIGNATURE-TRACE-BASE-BLS12381G1_XMD:SHA-256_SSWU_RO_");
    private static final String NONCE_PURPOSE = "nonos-mesh-v1/ring-signature-nonce";
    private static final int POINT_BYTES = G1Point.ENCODED_BYTES;

    private final Ring ring;
    private final byte[] subject;
    private final SlotBases.Bases bases;

    public RingSignatures(Ring ring, Bytes32 message) {
        this.ring = ring;
        this.subject = new ByteWriter().bytes32(ring.root()).bytes32(message).toArray();
        this.bases =
                new SlotBases.Bases(G1Point.hashToCurve(subject, TAG_BASE), G1Point.hashToCurve(subject, TRACE_BASE));
    }

    /** @throws IllegalArgumentException if the key is not in the ring */
    public PublicBytes sign(ProverKey key, RandomGenerator random) {
        int place = ring.placeOf(key.commitment())
                .orElseThrow(() -> new IllegalArgumentException("the key is not in the ring"));
        return sign(place, key.secret(), Link.tag(bases, key.secret()), random);
    }

    /** The result is valid only if the secret belongs to the place, and the tag to the secret. */
    PublicBytes sign(int place, Scalar secret, G1Point tag, RandomGenerator random) {
        G1Point traceBase = Link.traceBase(bases, Scalar.ONE);
        G1Point trace = traceBase.times(secret);
        Bytes32 digest = digest(tag, trace);
        G1Point linkBase = tag.plus(traceBase.times(Transcript.linkWeight(digest, bases)));
        HedgedNonces nonces = new HedgedNonces(secret, NONCE_PURPOSE, digest, random);
        TriptychProof proof = new TriptychProver(Generators.shared(), ring, place, secret, linkBase, nonces)
                .prove(commitments -> Transcript.challenge(digest, bases, commitments));
        return PublicBytes.of(new ByteWriter()
                .bytes(tag.encode())
                .bytes(trace.encode())
                .bytes(proof.encode().toArray())
                .toArray());
    }

    /** Returns the signer's tag if the signature is valid. The bytes may come from anybody. */
    public Optional<PublicBytes> verify(PublicBytes signature) {
        byte[] bytes = signature.toArray();
        if (bytes.length != 2 * POINT_BYTES + TriptychProof.encodedBytes(ring.digits())) {
            return Optional.empty();
        }
        byte[] tagBytes = Arrays.copyOf(bytes, POINT_BYTES);
        PublicBytes proofBytes = PublicBytes.of(Arrays.copyOfRange(bytes, 2 * POINT_BYTES, bytes.length));
        return G1Point.decode(tagBytes)
                .then(tag -> G1Point.decode(Arrays.copyOfRange(bytes, POINT_BYTES, 2 * POINT_BYTES))
                        .then(trace -> TriptychProof.decode(proofBytes, ring.digits())
                                .then(proof -> Decoded.ok(claim(tag, trace, proof)))))
                .asOptional()
                .filter(claim -> BatchCheck.run(Generators.shared(), List.of(claim))[0])
                .map(_ -> PublicBytes.of(tagBytes));
    }

    private CheckedClaim claim(G1Point tag, G1Point trace, TriptychProof proof) {
        Bytes32 digest = digest(tag, trace);
        return new CheckedClaim(
                ring,
                bases,
                tag,
                trace,
                Scalar.ONE,
                Transcript.linkWeight(digest, bases),
                proof,
                Transcript.challenge(digest, bases, proof.commitments()),
                Hashes.domain("triptych-claim", digest.toArray(), proof.encode().toArray()));
    }

    private Bytes32 digest(G1Point tag, G1Point trace) {
        return Hashes.domain("ring-signature", subject, tag.encode(), trace.encode());
    }
}
