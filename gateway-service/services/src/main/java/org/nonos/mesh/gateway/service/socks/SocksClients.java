package org.nonos.mesh.gateway.service.socks;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.platform.net.DefaultRouter;

/** Who may use the SOCKS port. It has no password, so {@link LocalNames} decides who may use the node's names. */
public enum SocksClients {
    THIS_MACHINE,

    /** Also a container's host, whose published ports arrive from the default router. Neighbouring containers stay out. */
    CONTAINER_HOST;

    public InetSocketAddress listenAt(int port) {
        return this == THIS_MACHINE ? new InetSocketAddress(SocksServer.ADDRESS, port) : new InetSocketAddress(port);
    }

    /** A rootless engine forwards from the container's own address. */
    boolean admits(InetAddress client, InetAddress own) {
        return this == THIS_MACHINE
                || client.isLoopbackAddress()
                || client.equals(own)
                || DefaultRouter.OF_THIS_SYSTEM.find(() -> Set.of(own)).equals(Optional.of(client));
    }
}
