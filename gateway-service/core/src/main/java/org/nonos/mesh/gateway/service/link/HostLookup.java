package org.nonos.mesh.gateway.service.link;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Holds what one target of a dial has resolved to.
 *
 * @param addresses are those that this node may dial
 */
public record HostLookup(String target, List<InetSocketAddress> addresses) {

    public static final String REMEDY = "Check that its host name points to its present address.";

    /** Tells the operator what became of one inviter's host names. */
    public static String explain(List<HostLookup> lookups) {
        return lookups.stream().map(HostLookup::sentence).collect(Collectors.joining(" "));
    }

    private String sentence() {
        return "Its invitation names " + target + ", which "
                + (addresses.isEmpty()
                        ? "did not resolve to an address that this node may dial"
                        : "resolved to "
                                + addresses.stream().map(Endpoints::format).collect(Collectors.joining(" and ")))
                + " at the last attempt.";
    }
}
