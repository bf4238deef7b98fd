package org.nonos.mesh.protocol.identity;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** The JDK's Ed25519 (RFC 8032) and ML-DSA-65 (FIPS 204), with raw public keys and the caller's randomness. */
public enum SignatureAlgorithm {
    ED25519("Ed25519", 32, 64, "302a300506032b6570032100"),
    ML_DSA_65("ML-DSA-65", 1_952, 3_309, "308207b2300b0609608648016503040312038207a100");

    public final int keyBytes;
    public final int signatureBytes;
    public final String standardName;
    private final String x509PrefixHex;

    SignatureAlgorithm(String standardName, int keyBytes, int signatureBytes, String x509PrefixHex) {
        this.standardName = standardName;
        this.keyBytes = keyBytes;
        this.signatureBytes = signatureBytes;
        this.x509PrefixHex = x509PrefixHex;
    }

    /** Both standards define a key pair by a seed of 32 bytes. */
    public KeyPair keyPair(byte[] seed) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(standardName);
            generator.initialize(new NamedParameterSpec(standardName), new FixedBytes(seed));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** Without the X.509 prefix. */
    public byte[] publicKey(KeyPair pair) {
        byte[] x509 = pair.getPublic().getEncoded();
        return Arrays.copyOfRange(x509, x509.length - keyBytes, x509.length);
    }

    /** @param randomBytes 32 bytes for ML-DSA's hedged signing */
    public byte[] sign(KeyPair pair, byte[] message, byte[] randomBytes) {
        try {
            Signature signer = Signature.getInstance(standardName);
            signer.initSign(pair.getPrivate(), new FixedBytes(randomBytes));
            signer.update(message);
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** False for a malformed key or signature too. */
    public boolean verify(byte[] publicKey, byte[] message, byte[] signature) {
        byte[] x509 = new ByteWriter()
                .bytes(HexFormat.of().parseHex(x509PrefixHex))
                .bytes(publicKey)
                .toArray();
        try {
            Signature verifier = Signature.getInstance(standardName);
            verifier.initVerify(KeyFactory.getInstance(standardName).generatePublic(new X509EncodedKeySpec(x509)));
            verifier.update(message);
            return verifier.verify(signature);
        } catch (NoSuchAlgorithmException e) {
            throw unavailable(e);
        } catch (GeneralSecurityException malformed) {
            return false;
        }
    }

    private IllegalStateException unavailable(GeneralSecurityException cause) {
        return new IllegalStateException("this Java lacks " + standardName, cause);
    }

    /** The JDK takes seeds only from a SecureRandom. This one throws if it is asked for more than it was given. */
    @SuppressWarnings("serial")
    private static final class FixedBytes extends SecureRandom {

        private final transient ByteBuffer remaining;

        FixedBytes(byte[] bytes) {
            super(null, null);
            this.remaining = ByteBuffer.wrap(bytes);
        }

        @Override
        public void nextBytes(byte[] target) {
            remaining.get(target);
        }
    }
}
