package org.nonos.mesh.gateway.service.socks;

import java.util.Optional;

/** The names that this node resolves itself, and the web server that shows their sites. Calls may block. */
public interface LocalNames {

    /** Whether a host under {@code .mesh} has the form of a name, as opposed to an address. Known and unknown names are alike. */
    boolean isName(String host);

    /** The address of the service or node that a name means; empty if it means something else, or cannot be resolved. */
    Optional<String> addressOf(String host);

    /** The web server's port on the loopback address. */
    int webPort();
}
