package org.nonos.mesh.protocol.discovery;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/**
 * Limits the IP addresses that a node dials, so that its peers cannot aim it at its own network or machine. Each constant allows
 * less than the one before.
 */
public enum DialScope {
    /** The node dials every address, also those of the loopback interface. */
    ANY,
    /** The node dials public addresses and those of a local network, but no loopback address. */
    PRIVATE,
    /** The node dials only addresses that mean the same everywhere. */
    PUBLIC;

    public static final String SETTING = "mesh.gateway.dial-scope";

    /** An IPv4 address follows these prefixes: compatible and mapped addresses (RFC 4291), NAT64 (RFC 6052) and 6to4 (RFC 3056). */
    private static final List<String> IPV4_CARRIERS =
            List.of("000000000000000000000000", "00000000000000000000ffff", "0064ff9b0000000000000000", "2002");

    /** Returns the narrowest scope that contains the endpoint. A host name is judged by its spelling, and is not looked up. */
    public static DialScope of(Endpoint endpoint) {
        if (endpoint.isAddress()) {
            return of(Endpoint.addressBytes(endpoint.host()));
        }
        if (endpoint.fromSource() || endpoint.host().equals("localhost")) {
            return ANY;
        }
        return Reach.of(endpoint).isPublic() ? PUBLIC : PRIVATE;
    }

    /** Returns whether a node may dial the IP address, which has 4 or 16 bytes. */
    public boolean allows(byte[] address) {
        return compareTo(of(address)) <= 0;
    }

    private static DialScope of(byte[] address) {
        if (address.length == 4) {
            // A connection to 0.0.0.0 reaches the machine itself. The IPv6 addresses :: and ::1 also arrive here, as
            // 0.0.0.x.
            return address[0] == 0 || address[0] == 127 ? ANY : Endpoint.isLocal(address) ? PRIVATE : PUBLIC;
        }
        String digits = HexFormat.of().formatHex(address);
        for (String prefix : IPV4_CARRIERS) {
            if (digits.startsWith(prefix)) {
                return of(Arrays.copyOfRange(address, prefix.length() / 2, prefix.length() / 2 + 4));
            }
        }
        // Only 2000::/3 is assigned to the internet.
        return (address[0] & 0xe0) == 0x20 ? PUBLIC : PRIVATE;
    }

    /** Returns the name in lower case, as the setting has it. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
