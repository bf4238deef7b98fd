package org.nonos.mesh.protocol.identity;

import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Makes and verifies signatures: Ed25519 (RFC 8032) in every node.
 *
 * <p>A simulator of hundreds of nodes puts a cheap function in its place for the code that it runs. It does so by a class of
 * its own in this package; no other class binds a {@link ScopedValue}, and a test sees to that.
 */
interface SignatureScheme {

    /** Bound around simulated nodes only. */
    ScopedValue<SignatureScheme> STAND_IN = ScopedValue.newInstance();

    SignatureScheme ED25519 = new SignatureScheme() {
        private final KnownSignatures known = new KnownSignatures();
        private final DecodedKeys keys = new DecodedKeys();

        @Override
        public byte[] sign(byte[] seed, byte[] publicKey, byte[] signedBytes) {
            byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
            Ed25519.sign(seed, 0, publicKey, 0, null, signedBytes, 0, signedBytes.length, signature, 0);
            return signature;
        }

        @Override
        public boolean verify(byte[] publicKey, byte[] signature, byte[] signedBytes) {
            Bytes32 name = KnownSignatures.nameOf(publicKey, signature, signedBytes);
            if (known.contains(name)) {
                return true;
            }
            Ed25519.PublicPoint point = keys.decode(publicKey);
            boolean good = point != null && Ed25519.verify(signature, 0, point, signedBytes, 0, signedBytes.length);
            if (good) {
                known.add(name);
            }
            return good;
        }
    };

    static SignatureScheme current() {
        return STAND_IN.isBound() ? STAND_IN.get() : ED25519;
    }

    byte[] sign(byte[] seed, byte[] publicKey, byte[] signedBytes);

    /** @param signature of {@link Signatures#SIGNATURE_BYTES} */
    boolean verify(byte[] publicKey, byte[] signature, byte[] signedBytes);
}
