package org.nonos.mesh.zone;

import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A working key and the owner's name for its zone, which a mirror keeps for the owner: {@code salt 32 ‖ AES-256-GCM}, under a secret
 * that only the owner's node and its backups have.
 */
public record NamedKey(Petname name, WorkingKey key) {
    /** The size of every sealed key. */
    public static final int SEALED_BYTES = 8_192;

    private static final int PLAIN_BYTES = SEALED_BYTES - ZoneCipher.KEY_BYTES - ZoneCipher.TAG_BYTES;

    public byte[] seal(Bytes32 secret, RandomGenerator random) {
        byte[] salt = ZoneCipher.randomKey(random);
        ByteWriter plain = new ByteWriter(PLAIN_BYTES).text(name.text()).var(key.encodeSecret());
        plain.bytes(new byte[PLAIN_BYTES - plain.size()]);
        return new ByteWriter(SEALED_BYTES)
                .bytes(salt)
                .bytes(cipher(secret, salt).encrypt(0, plain.toArray(), PLAIN_BYTES))
                .toArray();
    }

    /** From bytes of unknown origin. */
    public static Decoded<NamedKey> unseal(byte[] sealed, Bytes32 secret) {
        ByteReader in = new ByteReader(sealed);
        byte[] salt = in.bytes(ZoneCipher.KEY_BYTES);
        byte[] ciphertext = in.bytes(SEALED_BYTES - ZoneCipher.KEY_BYTES);
        return in.finish(() -> cipher(secret, salt).decrypt(0, ciphertext))
                .then(plain -> plain.map(it -> read(new ByteReader(it)))
                        .orElse(Decoded.refused("wrong-key", "another secret has sealed this key")));
    }

    private static Decoded<NamedKey> read(ByteReader in) {
        return Petname.parse(in.text(PLAIN_BYTES))
                .then(name -> WorkingKey.decode(in.var(PLAIN_BYTES)).then(key -> Decoded.ok(new NamedKey(name, key))));
    }

    private static ZoneCipher cipher(Bytes32 secret, byte[] salt) {
        return new ZoneCipher(ZoneCipher.derive("zone-recovery", secret.toArray(), salt));
    }

    @Override
    public String toString() {
        return "NamedKey[]";
    }
}
