package org.nonos.mesh.gateway.service.socks;

import java.util.OptionalInt;

/** Names under {@code .mesh} that a feature answers on this machine. */
public interface LocalNames {

    /** The loopback port that serves this host name, if the name is the feature's. */
    OptionalInt portOf(String host);
}
