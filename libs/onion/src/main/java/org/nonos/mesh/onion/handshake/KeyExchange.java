package org.nonos.mesh.onion.handshake;

import java.util.function.Consumer;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The public-key functions of the handshakes: X25519 (RFC 7748) and ML-KEM-768 (FIPS 203) in every node.
 *
 * <p>A simulator of hundreds of nodes puts cheap functions in their place for the code that it runs. It does so by a class of
 * its own in this package; no other class binds a {@link ScopedValue}, and a test sees to that.
 */
interface KeyExchange {

    /** Bound around simulated nodes only. */
    ScopedValue<KeyExchange> STAND_IN = ScopedValue.newInstance();

    KeyExchange STANDARD = new Standard();

    /** The functions of every node. */
    final class Standard implements KeyExchange {
        @Override
        public byte[] pointOf(byte[] secret) {
            return NtorFunctions.pointOf(secret);
        }

        @Override
        public boolean agree(byte[] secret, byte[] point, byte[] shared) {
            return X25519.calculateAgreement(secret, 0, point, 0, shared, 0);
        }

        @Override
        public MlKem.Pair generate(Consumer<byte[]> random) {
            return MlKem.generate(random);
        }

        @Override
        public Decoded<MlKem.Encapsulated> encapsulate(byte[] publicKey, Consumer<byte[]> random) {
            return MlKem.encapsulate(publicKey, random);
        }
    }

    static KeyExchange current() {
        return STAND_IN.isBound() ? STAND_IN.get() : STANDARD;
    }

    /** The public key of a secret of 32 bytes. */
    byte[] pointOf(byte[] secret);

    /** Fills {@code shared}, 32 bytes; false for a point that leads to no secret. */
    boolean agree(byte[] secret, byte[] point, byte[] shared);

    /** As {@link MlKem#generate}. */
    MlKem.Pair generate(Consumer<byte[]> random);

    /** As {@link MlKem#encapsulate}. */
    Decoded<MlKem.Encapsulated> encapsulate(byte[] publicKey, Consumer<byte[]> random);
}
