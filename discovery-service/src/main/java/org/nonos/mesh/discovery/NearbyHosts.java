package org.nonos.mesh.discovery;

import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;

/**
 * Holds the private and loopback hosts at which one node may be dialled. Such an address means something else in every network, so a
 * distant peer that names one would aim this node at its own neighbours, or at its own machine. An address therefore counts only if it
 * comes from the user, or from an address that is at least as private.
 */
final class NearbyHosts {

    private static final int MAX_HOSTS = 16;

    /** Most nodes of a large mesh have none, so the set is made for the first. */
    private Set<String> hosts = Set.of();

    /** Returns what a peer at this host may name. A link through an overlay has no host, and is distant. */
    static DialScope scopeOf(String host) {
        return host.isEmpty() ? DialScope.PUBLIC : DialScope.of(new Endpoint(host, 1));
    }

    /** Returns whether the endpoint is not public, but lies within the scope. */
    static boolean isNearby(Endpoint endpoint, DialScope source) {
        DialScope scope = DialScope.of(endpoint);
        return !endpoint.fromSource() && scope != DialScope.PUBLIC && source.compareTo(scope) <= 0;
    }

    void add(Collection<Endpoint> endpoints, DialScope source) {
        for (Endpoint endpoint : endpoints) {
            if (source != DialScope.PUBLIC && isNearby(endpoint, source)) {
                if (hosts.isEmpty()) {
                    hosts = Collections.newSetFromMap(new NewestMap<>(MAX_HOSTS));
                }
                hosts.add(endpoint.host());
            }
        }
    }

    boolean allows(Endpoint endpoint) {
        return hosts.contains(endpoint.host()) || DialScope.of(endpoint) == DialScope.PUBLIC;
    }
}
