package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.KeyPair;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.SignatureAlgorithm;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** An Ed25519 and an ML-DSA-65 key pair. Both sign the same message, which includes both public keys. */
public final class HybridKey {

    static final int SUITE = 1;

    private static final List<SignatureAlgorithm> ALGORITHMS =
            List.of(SignatureAlgorithm.ED25519, SignatureAlgorithm.ML_DSA_65);

    static final int PUBLIC_BYTES =
            ALGORITHMS.stream().mapToInt(it -> it.keyBytes).sum();
    public static final int SIGNATURE_BYTES =
            ALGORITHMS.stream().mapToInt(it -> it.signatureBytes).sum();

    private final Map<SignatureAlgorithm, KeyPair> pairs = new LinkedHashMap<>();

    HybridKey(byte[] seed) {
        ALGORITHMS.forEach(it -> pairs.put(it, it.keyPair(seedOf(it, seed))));
    }

    static byte[] seedOf(SignatureAlgorithm algorithm, byte[] seed) {
        return ZoneCipher.derive("zone-key/" + algorithm.standardName, seed);
    }

    public static Bytes32 ed25519Part(byte[] publicKey) {
        return Bytes32.of(Arrays.copyOf(publicKey, SignatureAlgorithm.ED25519.keyBytes));
    }

    byte[] publicKey() {
        ByteWriter out = new ByteWriter(PUBLIC_BYTES);
        pairs.forEach((algorithm, pair) -> out.bytes(algorithm.publicKey(pair)));
        return out.toArray();
    }

    byte[] sign(String domain, byte[] message, RandomGenerator random) {
        byte[] signed = signedBytes(domain, message);
        byte[] randomBytes = ZoneCipher.randomKey(random);
        ByteWriter out = new ByteWriter(SIGNATURE_BYTES);
        pairs.forEach((algorithm, pair) -> out.bytes(algorithm.sign(pair, signed, randomBytes)));
        return out.toArray();
    }

    /** True only if both signatures verify. */
    public static boolean verify(byte[] publicKey, String domain, byte[] message, byte[] signature) {
        byte[] signed = signedBytes(domain, message);
        ByteReader keys = new ByteReader(publicKey);
        ByteReader signatures = new ByteReader(signature);
        for (SignatureAlgorithm algorithm : ALGORITHMS) {
            if (!algorithm.verify(keys.bytes(algorithm.keyBytes), signed, signatures.bytes(algorithm.signatureBytes))) {
                return false;
            }
        }
        return true;
    }

    /** These domains are no SignatureDomain, since the gateway signs with the node's key for any of those. */
    private static byte[] signedBytes(String domain, byte[] message) {
        return new ByteWriter()
                .bytes(("nonos-mesh-v1/" + domain).getBytes(UTF_8))
                .u8(0)
                .bytes(message)
                .toArray();
    }
}
