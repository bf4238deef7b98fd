package org.nonos.mesh.admin.overlay;

/**
 * A service with an address in the overlay.
 *
 * @param address empty while the daemon is away
 */
public record OverlayServiceJson(String id, String address, int port, int targetPort, boolean reachable) {}
