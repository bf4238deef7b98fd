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
record AddressGroup(String prefix) {

    private static final int IPV4_BYTES = 3;
    private static final int IPV6_BYTES = 6;

    /** Empty for addresses that mean something in one network only: private, shared, loopback, multicast and link-local ones. */
    static Optional<AddressGroup> of(Endpoint endpoint) {
        byte[] encoded = endpoint.encode();
        byte[] address = Arrays.copyOfRange(encoded, 1, encoded.length - 2);
        return isLocal(encoded[0], address)
                ? Optional.empty()
                : Optional.of(new AddressGroup(
                        HexFormat.of().formatHex(Arrays.copyOf(address, encoded[0] == 4 ? IPV4_BYTES : IPV6_BYTES))));
    }

    private static boolean isLocal(int kind, byte[] address) {
        int first = address[0] & 0xff;
        int second = address[1] & 0xff;
        if (kind == 4) {
            return first == 0
                    || first >= 224
                    || first == 10
                    || first == 127
                    || first == 172 && second >> 4 == 1
                    || first == 192 && second == 168
                    || first == 169 && second == 254
                    || first == 100 && second >> 6 == 1;
        }
        // Loopback, and the forms that stand for an IPv4 address, begin with a zero.
        return first == 0 || first == 0xff || first >> 1 == 0x7e || first == 0xfe && second >> 6 == 2;
    }

    byte[] bytes() {
        return HexFormat.of().parseHex(prefix);
    }
}
