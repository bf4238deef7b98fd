package org.nonos.mesh.apps.hosting.service.browser;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.site.Exchange;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.socks.SocksServer;
import org.nonos.mesh.protocol.identity.OnionAddress;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.zone.ZoneLink;

/**
 * Keeps the node's names from the other accounts of its machine. A name is easy to guess, and a capsule's id is no secret, so only the
 * node's own account may use them. An address or an alias is a secret that the caller has brought along.
 */
final class Callers {
    private final boolean trustsAll;

    /** Has an entry for each open connection from the SOCKS port to the web server, so that port's limit applies. */
    private final Map<SocketAddress, BooleanSupplier> pipes = new ConcurrentHashMap<>();

    Callers(boolean trustsAll) {
        this.trustsAll = trustsAll;
    }

    /** Connects to the web server on behalf of a program. Whoever connects to that server directly counts as another account. */
    Socket connect(int webPort, BooleanSupplier isOwnAccount) throws IOException {
        Socket pipe = new Socket() {
            @Override
            public void close() throws IOException {
                // The entry goes first, because another program may get this port as soon as it is free.
                if (isConnected()) {
                    pipes.remove(new InetSocketAddress(SocksServer.ADDRESS, getLocalPort()), isOwnAccount);
                }
                super.close();
            }
        };
        try {
            pipe.connect(new InetSocketAddress(SocksServer.ADDRESS, webPort));
        } catch (IOException e) {
            pipe.close();
            throw e;
        }
        pipes.put(pipe.getLocalSocketAddress(), isOwnAccount);
        return pipe;
    }

    /** @param name is a host name without {@code .mesh} or {@code .localhost} */
    boolean mayUse(String name, BooleanSupplier isOwnAccount) {
        return trustsAll || endsWithAddress(name) || isOwnAccount.getAsBoolean();
    }

    /** Refuses known and unknown names alike. */
    void requireMayUse(String name, Exchange exchange) {
        SocketAddress from = exchange.request().connectionRemoteAddress();
        if (!mayUse(name, from == null ? () -> false : pipes.getOrDefault(from, () -> false))) {
            throw new CallFailure(
                    CallFailure.Kind.FORBIDDEN,
                    ErrorCodes.DENIED,
                    "Names and capsule ids work only for the account that runs the node."
                            + " Use the address that mesh open NAME --print shows.");
        }
    }

    private static boolean endsWithAddress(String name) {
        String last = name.substring(name.lastIndexOf('.') + 1);
        return name.matches("[a-z0-9.-]+")
                && (ZoneLink.parse(last).asOptional().isPresent()
                        || ServiceAddress.parse(last + SiteRouter.MESH)
                                .asOptional()
                                .isPresent()
                        || OnionAddress.parse(last + SiteRouter.MESH)
                                .asOptional()
                                .isPresent());
    }
}
