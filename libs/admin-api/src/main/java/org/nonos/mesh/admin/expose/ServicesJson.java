package org.nonos.mesh.admin.expose;

import java.util.List;

/**
 * The exposed services, and the SOCKS listener.
 *
 * @param socks the address of the SOCKS5 listener, or empty
 */
public record ServicesJson(String socks, List<ServiceJson> items) {}
