package org.nonos.mesh.protocol.link;

import java.util.Arrays;
import java.util.Locale;

/** What brings a link in the place of a direct connection. Neither end then sees the other's address. */
public enum Carrier {
    TOR,
    ANYONE,
    OBFS4;

    private final String remoteAddress = "via " + id();

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** What stands where a direct link has its "host:port". */
    public String remoteAddress() {
        return remoteAddress;
    }

    public static boolean carries(String remoteAddress) {
        return Arrays.stream(values()).anyMatch(carrier -> carrier.remoteAddress.equals(remoteAddress));
    }
}
