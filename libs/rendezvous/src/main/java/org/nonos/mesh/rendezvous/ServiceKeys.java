package org.nonos.mesh.rendezvous;

import java.util.Arrays;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.onionservice.ClientKey;
import org.nonos.mesh.protocol.wire.Bytes32;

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

    /** By which the node shows itself to that service alone. */
    public static ClientKey ofClient(IdentityKey identity, ServiceAddress address) {
        return new ClientKey(identity.deriveSecret("service-client/" + address.text()));
    }
}
