package org.nonos.mesh.routing.topology;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.nonos.mesh.protocol.discovery.Endpoint;

/**
 * Addresses that one party is likely to have all of: those with the same first 3 bytes of IPv4, or 6 of IPv6.
 *
 * @param prefix these bytes in hexadecimal digits
 */
public record AddressGroup(String prefix) {

    private static final int IPV4_BYTES = 3;
    private static final int IPV6_BYTES = 6;

    /** Empty for addresses that mean something in one network only. */
    public static Optional<AddressGroup> of(Endpoint endpoint) {
        byte[] encoded = endpoint.encode();
        byte[] address = Arrays.copyOfRange(encoded, 1, encoded.length - 2);
        return endpoint.isLocal()
                ? Optional.empty()
                : Optional.of(new AddressGroup(
                        HexFormat.of().formatHex(Arrays.copyOf(address, encoded[0] == 4 ? IPV4_BYTES : IPV6_BYTES))));
    }

    byte[] bytes() {
        return HexFormat.of().parseHex(prefix);
    }
}
