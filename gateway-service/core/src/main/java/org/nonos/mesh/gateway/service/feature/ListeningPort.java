package org.nonos.mesh.gateway.service.feature;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * A TCP socket that is about to listen.
 *
 * @param needed whether the process ends without it
 */
public record ListeningPort(String addressKey, String portKey, InetSocketAddress bind, boolean needed) {

    public boolean overlaps(ListeningPort other) {
        InetAddress here = bind.getAddress();
        InetAddress there = other.bind.getAddress();
        return bind.getPort() != 0
                && bind.getPort() == other.bind.getPort()
                && (here.isAnyLocalAddress() || there.isAnyLocalAddress() || here.equals(there));
    }
}
