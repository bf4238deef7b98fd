package org.nonos.mesh.protocol.identity;

import java.security.KeyPair;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A node's ML-DSA-65 key pair, derived from its identity seed at first use. Breaking Ed25519 yields the secret scalar, which is a hash
 * of that seed (RFC 8032 §5.1.5), and so does not yield this key. Threads may share one.
 */
public final class PostQuantumSigner {
    private static final SignatureAlgorithm ALGORITHM = SignatureAlgorithm.ML_DSA_65;

    private final IdentityKey identity;
    private final RandomGenerator random;
    private @Nullable Keys keys;

    private record Keys(KeyPair pair, PostQuantumKey publicKey) {}

    /** @param random for hedged signing */
    public PostQuantumSigner(IdentityKey identity, RandomGenerator random) {
        this.identity = identity;
        this.random = random;
    }

    /** The same after every restart and restore. */
    public PostQuantumKey publicKey() {
        return keys().publicKey();
    }

    /** A signature over {@link Signatures#signedBytes}. */
    public byte[] sign(SignatureDomain domain, byte[] message) {
        byte[] randomBytes = new byte[Bytes32.LENGTH];
        random.nextBytes(randomBytes);
        return ALGORITHM.sign(keys().pair(), Signatures.signedBytes(domain, message), randomBytes);
    }

    private synchronized Keys keys() {
        if (keys == null) {
            byte[] seed = identity.deriveSecret("ml-dsa-65");
            KeyPair pair = ALGORITHM.keyPair(seed);
            Arrays.fill(seed, (byte) 0);
            keys = new Keys(pair, new PostQuantumKey(ALGORITHM.publicKey(pair)));
        }
        return keys;
    }
}
