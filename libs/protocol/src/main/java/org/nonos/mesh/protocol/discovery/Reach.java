package org.nonos.mesh.protocol.discovery;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;

/** From where an address can be dialled, as far as the address itself tells. A later constant serves more people. */
public enum Reach {
    /** There is no address: only nodes that are in the same mesh already. */
    MESH,
    /** A private address, or a name that only a local network or a cluster resolves. */
    LOCAL,
    /** An onion address, which needs the daemon of Tor or Anyone. */
    OVERLAY,
    /** A public IPv6 address, which many networks cannot dial. */
    IPV6,
    /** A public IPv4 address or host name. */
    INTERNET;

    private static final Pattern LOCAL_NAME =
            Pattern.compile("([^.]*|.*\\.(local|localhost|localdomain|internal|lan|home|home\\.arpa|svc))\\.?");

    /** No name is looked up. */
    public static Reach of(Endpoint endpoint) {
        if (endpoint.isLocal()) {
            return LOCAL;
        }
        if (endpoint.isAddress()) {
            return endpoint.host().contains(":") ? IPV6 : INTERNET;
        }
        if (OverlayEndpoint.isReserved(endpoint.host())) {
            return OVERLAY;
        }
        return LOCAL_NAME.matcher(endpoint.host()).matches() ? LOCAL : INTERNET;
    }

    /** The widest of them. */
    public static Reach of(Collection<Endpoint> endpoints) {
        return endpoints.stream().map(Reach::of).max(Comparator.naturalOrder()).orElse(MESH);
    }

    /** Whether it extends beyond one network. */
    public boolean isPublic() {
        return compareTo(LOCAL) > 0;
    }

    /** In lower case, as JSON has it. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
