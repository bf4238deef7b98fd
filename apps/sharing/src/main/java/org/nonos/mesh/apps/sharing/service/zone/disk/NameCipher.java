package org.nonos.mesh.apps.sharing.service.zone.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Encrypts hashes for use as file names. Unlike a keyed hash it can be reversed, so a folder is listed without opening its files.
 * CBC needs no IV here, since different hashes differ in their first block.
 */
final class NameCipher {
    private static final IvParameterSpec NO_IV = new IvParameterSpec(new byte[16]);

    private final SecretKeySpec key;

    NameCipher(byte[] secret, String folder) {
        this.key = new SecretKeySpec(
                Hashes.domain("zone-file-names", secret, folder.getBytes(UTF_8)).toArray(), "AES");
    }

    String conceal(Bytes32 hash) {
        return apply(Cipher.ENCRYPT_MODE, hash).hex();
    }

    Bytes32 reveal(String hex) {
        return apply(Cipher.DECRYPT_MODE, ZoneFolder.hash(hex));
    }

    private Bytes32 apply(int mode, Bytes32 input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CBC/NoPadding");
            cipher.init(mode, key, NO_IV);
            return Bytes32.of(cipher.doFinal(input.toArray()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no AES-CBC", e);
        }
    }
}
