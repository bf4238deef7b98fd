package org.nonos.mesh.gateway.overlay;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The key of an onion service. It is derived from the node's identity, so its address stays although nothing is stored. */
public final class OnionKey {

    private final byte[] seed;
    private final Bytes32 publicKey;
    private final OverlayEndpoint.Network network;

    /** @param purpose empty for the node's links, or a service's id: one address for one purpose */
    public OnionKey(IdentityKey identity, OverlayEndpoint.Network network, String purpose) {
        String label = "overlay/" + network.carrier().id() + (purpose.isEmpty() ? "" : "/" + purpose);
        this.network = network;
        this.seed = Arrays.copyOf(identity.deriveSecret(label), IdentityKey.SEED_BYTES);
        this.publicKey = new IdentityKey(seed).nodeId().key();
    }

    public Bytes32 publicKey() {
        return publicKey;
    }

    public OverlayEndpoint endpoint(int port) {
        return new OverlayEndpoint(network, publicKey, port);
    }

    /** As ADD_ONION takes it: the expansion of RFC 8032 §5.1.5, in base64. */
    String secret() {
        try {
            byte[] expanded = MessageDigest.getInstance("SHA-512").digest(seed);
            expanded[0] &= (byte) 0xf8;
            expanded[31] = (byte) ((expanded[31] & 0x3f) | 0x40);
            return Base64.getEncoder().encodeToString(expanded);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no SHA-512", e);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OnionKey that && publicKey.equals(that.publicKey);
    }

    @Override
    public int hashCode() {
        return publicKey.hashCode();
    }
}
