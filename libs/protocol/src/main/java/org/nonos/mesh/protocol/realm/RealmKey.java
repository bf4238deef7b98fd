package org.nonos.mesh.protocol.realm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** A secret that all members of a closed mesh share. It prints as its fingerprint. */
public final class RealmKey {

    public static final int MIN_BYTES = 32;
    static final int FINGERPRINT_BYTES = 8;

    private static final String HMAC = "HmacSHA256";

    private final SecretKeySpec secret;
    private final SecretKeySpec beaconKey;
    private final String fingerprint;

    /** @throws IllegalArgumentException if the secret has fewer than {@link #MIN_BYTES} bytes */
    public RealmKey(byte[] secret) {
        if (secret.length < MIN_BYTES) {
            throw new IllegalArgumentException("a realm key has at least " + MIN_BYTES + " bytes");
        }
        this.secret = new SecretKeySpec(secret, HMAC);
        this.beaconKey = new SecretKeySpec(mac("realm-beacon"), "AES");
        this.fingerprint = HexFormat.of().formatHex(mac("realm-fingerprint"), 0, FINGERPRINT_BYTES);
    }

    /** Returns 16 hexadecimal digits that name the key and are not secret. */
    public String fingerprint() {
        return fingerprint;
    }

    /** Returns 32 bytes that prove the key in one direction of one TLS session. */
    public byte[] linkProof(NodeId sender, NodeId receiver, Bytes32 session) {
        return mac("realm-link", sender.toArray(), receiver.toArray(), session.toArray());
    }

    /** Returns the secret that opens the release files of this key's mesh. */
    public byte[] fileSecret() {
        return mac("realm-file");
    }

    Bytes32 holderTag(NodeId holder) {
        return Bytes32.of(mac("realm-holder", holder.toArray()));
    }

    SecretKeySpec beaconKey() {
        return beaconKey;
    }

    private byte[] mac(String label, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(secret);
            mac.update(("nonos-mesh-v1/" + label + "\0").getBytes(UTF_8));
            for (byte[] part : parts) {
                mac.update(part);
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no HMAC-SHA256", e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RealmKey key && secret.equals(key.secret);
    }

    @Override
    public int hashCode() {
        return fingerprint.hashCode();
    }

    @Override
    public String toString() {
        return fingerprint;
    }
}
