package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** AES-256-GCM with a counter as nonce, and the derivation of keys. Not thread-safe. */
public final class ZoneCipher {

    public static final int KEY_BYTES = 32;
    public static final int TAG_BYTES = 16;

    /** The JVM switches to the processor's AES after a number of calls, which whole chunks reach only after some 100 MB. */
    private static final int SLICE_BYTES = 2_048;

    private final SecretKeySpec key;
    private final Cipher cipher;

    public ZoneCipher(byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
        try {
            this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    public static byte[] randomKey(RandomGenerator random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return key;
    }

    /** HKDF-SHA256 (RFC 5869) of the concatenated inputs, without salt. */
    public static byte[] derive(String purpose, byte[]... inputs) {
        HKDFParameterSpec.Builder extract = HKDFParameterSpec.ofExtract();
        Arrays.stream(inputs).forEach(extract::addIKM);
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(extract.thenExpand(("nonos-mesh-v1/" + purpose).getBytes(UTF_8), KEY_BYTES));
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** @param counter must never repeat under one key */
    public byte[] encrypt(int counter, byte[] plain, int length) {
        try {
            cipher.init(Cipher.ENCRYPT_MODE, key, nonce(counter));
            byte[] out = new byte[length + TAG_BYTES];
            int written = 0;
            for (int at = 0; at < length; at += SLICE_BYTES) {
                written += cipher.update(plain, at, Math.min(SLICE_BYTES, length - at), out, written);
            }
            cipher.doFinal(out, written);
            return out;
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** Empty unless the bytes were encrypted under this key and counter. */
    public Optional<byte[]> decrypt(int counter, byte[] sealed) {
        try {
            cipher.init(Cipher.DECRYPT_MODE, key, nonce(counter));
            return sealed.length < TAG_BYTES ? Optional.empty() : Optional.of(cipher.doFinal(sealed));
        } catch (AEADBadTagException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private static GCMParameterSpec nonce(int counter) {
        return new GCMParameterSpec(
                8 * TAG_BYTES, new ByteWriter(12).i64(0).u32(counter).toArray());
    }

    private static IllegalStateException unavailable(GeneralSecurityException cause) {
        return new IllegalStateException("this Java lacks AES-256-GCM or HKDF-SHA256", cause);
    }
}
