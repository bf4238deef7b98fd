package org.nonos.mesh.gateway.service.socks;

import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The names that this node resolves itself, and the web server that shows their sites. Calls may block. */
public interface LocalNames {

    /** Whether a host under {@code .mesh} has the form of a name, as opposed to an address. Known and unknown names are alike. */
    boolean isName(String host);

    /**
     * The address of the service or node that a name means; empty if it means something else, cannot be resolved, or is not for this
     * program.
     *
     * @param isOwnAccount says whether the program runs under the node's account
     */
    Optional<String> addressOf(String host, BooleanSupplier isOwnAccount);

    /** Connects to the web server on behalf of a program. */
    Socket connectToWeb(BooleanSupplier isOwnAccount) throws IOException;
}
