package org.nonos.mesh.routing.topology;

import org.nonos.mesh.protocol.discovery.Endpoint;

/** From where an address can be dialled. */
public enum AddressScope {
    /** From everywhere. */
    IPV4,
    /** By nodes that have such an address themselves. */
    IPV6,
    /** Within one network. */
    LOCAL;

    static AddressScope of(Endpoint address) {
        return AddressGroup.of(address).isEmpty() ? LOCAL : address.encode()[0] == 4 ? IPV4 : IPV6;
    }
}
