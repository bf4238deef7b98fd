package org.nonos.mesh.approval;

import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts with AES-256-GCM and a nonce of zeros, so each key must encrypt only one plaintext. */
final class SingleUseCipher {

    static final int TAG_BYTES = 16;
    private static final int NONCE_BYTES = 12;

    private SingleUseCipher() {}

    static byte[] seal(byte[] key, byte[] plaintext) {
        return run(Cipher.ENCRYPT_MODE, key, plaintext).orElseThrow();
    }

    static Optional<byte[]> open(byte[] key, byte[] sealed) {
        return sealed.length < TAG_BYTES ? Optional.empty() : run(Cipher.DECRYPT_MODE, key, sealed);
    }

    private static Optional<byte[]> run(int mode, byte[] key, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(8 * TAG_BYTES, new byte[NONCE_BYTES]));
            return Optional.of(cipher.doFinal(input));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java cannot do AES-GCM", e);
        }
    }
}
