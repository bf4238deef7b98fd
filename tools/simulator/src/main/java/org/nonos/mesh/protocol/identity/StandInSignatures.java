package org.nonos.mesh.protocol.identity;

import java.util.Arrays;
import java.util.function.Supplier;
import org.nonos.mesh.simulator.hash.FastHash;

/**
 * Signatures for simulated nodes: a hash of the public key and the message, so whoever wants to forge one can. A signature
 * of another key or message, or a changed one, is as false as with Ed25519.
 */
public final class StandInSignatures implements SignatureScheme {

    /** Blinded keys sign with arithmetic of their own, so their signatures are real. */
    private static final byte[] DESCRIPTOR = Signatures.signedBytes(SignatureDomain.SERVICE_DESCRIPTOR, new byte[0]);

    private final SignatureScheme real = SignatureScheme.current();

    private StandInSignatures() {}

    /** Runs it with these signatures in the place of Ed25519; other threads have Ed25519. */
    public static <T> T within(Supplier<T> run) {
        return ScopedValue.where(STAND_IN, new StandInSignatures()).call(run::get);
    }

    @Override
    public byte[] sign(byte[] seed, byte[] publicKey, byte[] signedBytes) {
        byte[] signature = new byte[Signatures.SIGNATURE_BYTES];
        FastHash.fill(nameOf(publicKey, signedBytes), signature, 0, signature.length);
        return signature;
    }

    @Override
    public boolean verify(byte[] publicKey, byte[] signature, byte[] signedBytes) {
        if (Arrays.mismatch(DESCRIPTOR, signedBytes) == DESCRIPTOR.length) {
            return real.verify(publicKey, signature, signedBytes);
        }
        return Arrays.equals(signature, sign(publicKey, publicKey, signedBytes));
    }

    private static long nameOf(byte[] publicKey, byte[] signedBytes) {
        return FastHash.of(FastHash.of(0, publicKey), signedBytes);
    }
}
