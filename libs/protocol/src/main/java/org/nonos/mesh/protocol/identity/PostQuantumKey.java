package org.nonos.mesh.protocol.identity;

import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** A node's public ML-DSA-65 key (FIPS 204). */
public final class PostQuantumKey {
    public static final int BYTES = SignatureAlgorithm.ML_DSA_65.keyBytes;
    public static final int SIGNATURE_BYTES = SignatureAlgorithm.ML_DSA_65.signatureBytes;

    private final byte[] bytes;
    private final Bytes32 hash;

    /** Nothing verifies under bytes that are no key. */
    public PostQuantumKey(byte[] bytes) {
        this.bytes = bytes.clone();
        this.hash = Hashes.domain("post-quantum-key", bytes);
    }

    /** What invitations carry and nodes pin. */
    public Bytes32 hash() {
        return hash;
    }

    /** A copy. */
    public byte[] toArray() {
        return bytes.clone();
    }

    /** False for anything that is not a good signature. */
    public boolean verify(SignatureDomain domain, byte[] message, byte[] signature) {
        return SignatureAlgorithm.ML_DSA_65.verify(bytes, Signatures.signedBytes(domain, message), signature);
    }
}
