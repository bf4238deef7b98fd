package org.nonos.mesh.rendezvous;

import java.util.Arrays;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.onionservice.ClientKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** A node's keys for onion services. They are derived from its identity, so none is stored. */
public final class ServiceKeys {

    private ServiceKeys() {}

    /** Of a service that the node hosts. */
    public static IdentityKey ofService(IdentityKey identity, ExposedService service) {
        return new IdentityKey(
                Arrays.copyOf(identity.deriveSecret("onion-service/" + service.id()), IdentityKey.SEED_BYTES));
    }

    public static ServiceAddress address(IdentityKey serviceKey) {
        return ServiceAddress.of(Bytes32.of(serviceKey.nodeId().toArray()));
    }

    /** Returns the address that also names the service's ML-KEM key. */
    public static ServiceAddress postQuantumAddress(IdentityKey serviceKey) {
        return address(serviceKey).boundTo(kemKeyHash(handshakeKeys(serviceKey).publicKey()));
    }

    /** All introduction points of the service share the ML-KEM half. It follows from the seed, which breaking Ed25519 does not yield. */
    static OnionKeys handshakeKeys(IdentityKey serviceKey) {
        return OnionKeys.of(serviceKey.nodeId(), serviceKey.deriveSecret("service-kem-key"));
    }

    /** Returns whether a visitor with this address may use an introduction point's handshake key. */
    static boolean fits(ServiceAddress address, byte[] handshakeKey) {
        return address.postQuantumKey()
                .map(hash -> handshakeKey.length == OnionKeys.PUBLIC_BYTES && hash.equals(kemKeyHash(handshakeKey)))
                .orElse(true);
    }

    private static Bytes32 kemKeyHash(byte[] handshakeKey) {
        return Hashes.domain(
                "service-kem-key", Arrays.copyOfRange(handshakeKey, OnionKeys.POINT_BYTES, handshakeKey.length));
    }

    /** By which the node shows itself to that service alone. */
    public static ClientKey ofClient(IdentityKey identity, ServiceAddress address) {
        return new ClientKey(identity.deriveSecret(
                "service-client/" + ServiceAddress.of(address.key()).text()));
    }
}
