package org.nonos.mesh.admin.overlay;

import java.util.List;

/**
 * The state of the Tor or Anyone daemon.
 *
 * @param network tor, anyone or empty
 * @param trouble empty while the daemon can be used
 * @param address of this node's links; empty while no daemon answers
 * @param reachableSinceMillis 0 while it is not
 * @param links over the overlay or a bridge
 */
public record OverlayJson(
        String network,
        boolean only,
        String control,
        String version,
        String trouble,
        String address,
        long reachableSinceMillis,
        int links,
        List<OverlayServiceJson> services) {}
