package org.nonos.mesh.protocol.realm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/** Encrypts the beacons of a closed mesh as {@code "NONK" | realm tag 8 | nonce 12 | AES-256-GCM of the beacon}. */
public final class BeaconSeal {

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    private final byte[] header;

    public BeaconSeal(Realm realm) {
        this.header = new ByteWriter()
                .bytes("NONK".getBytes(UTF_8))
                .bytes(realm.tag())
                .toArray();
    }

    /** Returns whether the datagram claims to be a sealed beacon of this realm. Anybody can claim that. */
    public boolean isSealed(byte[] datagram) {
        return datagram.length >= header.length + NONCE_BYTES + TAG_BYTES
                && Arrays.equals(datagram, 0, header.length, header, 0, header.length);
    }

    /** @param random draws the nonce, and must be a secure generator */
    public byte[] seal(RealmKey key, byte[] beacon, RandomGenerator random) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            return new ByteWriter()
                    .bytes(header)
                    .bytes(nonce)
                    .bytes(cipher(Cipher.ENCRYPT_MODE, key, nonce).doFinal(beacon))
                    .toArray();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no AES-GCM", e);
        }
    }

    /** Returns the beacon if one of the keys has sealed it. */
    public Decoded<byte[]> open(RealmKeys keys, byte[] datagram) {
        if (!isSealed(datagram)) {
            return Decoded.refused("unsealed-beacon", "the datagram is not a sealed beacon of this realm");
        }
        return keys.all().stream()
                .flatMap(key -> decrypt(key, datagram).stream())
                .findFirst()
                .map(Decoded::ok)
                .orElseGet(() -> Decoded.refused("beacon-key", "none of this node's keys opens the beacon"));
    }

    private Optional<byte[]> decrypt(RealmKey key, byte[] datagram) {
        int bodyAt = header.length + NONCE_BYTES;
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOfRange(datagram, header.length, bodyAt))
                    .doFinal(datagram, bodyAt, datagram.length - bodyAt));
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, RealmKey key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key.beaconKey(), new GCMParameterSpec(Byte.SIZE * TAG_BYTES, nonce));
        cipher.updateAAD(header);
        return cipher;
    }
}
