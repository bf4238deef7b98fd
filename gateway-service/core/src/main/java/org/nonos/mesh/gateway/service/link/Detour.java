package org.nonos.mesh.gateway.service.link;

import io.netty.handler.proxy.Socks5ProxyHandler;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.gateway.admission.CarrierBudget;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.link.LinkEnd;

/**
 * A way to a peer through a SOCKS5 proxy of this machine.
 *
 * @param host goes to the proxy as it is, and is never looked up here
 * @param user and password: what the proxy wants to know of the connection; may be secret
 */
public record Detour(Carrier carrier, InetSocketAddress proxy, String host, int port, String user, String password) {

    /** Matches a failed authentication, and the replies "not allowed", "command not supported" and "address type not supported". */
    private static final Pattern REFUSAL = Pattern.compile("authMethod|authStatus|status: \\w+\\([278]\\)");

    /** Knows such ways. Asked on any thread, and must not wait. */
    public interface Source {

        /** @param endpoints "host:port" at which the peer says that it is */
        Optional<Detour> to(NodeId peer, Collection<String> endpoints);

        /** Whether the peer is to be dialled in no other way, also while this one is missing. */
        default boolean isOnlyWayTo(NodeId peer) {
            return false;
        }
    }

    /** For one connection, which it closes if the proxy has not made it in time. */
    Socks5ProxyHandler handler() {
        Socks5ProxyHandler handler = new Socks5ProxyHandler(proxy, user, password);
        handler.setConnectTimeoutMillis(CarrierBudget.CONNECT_MILLIS);
        return handler;
    }

    /** Tells the proxy's own refusal from a failure further on. Netty gives the reply (RFC 1928 @Override
     * public String toString6) only in its message. */
    static LinkEnd reasonOf(Throwable failure) {
        return REFUSAL.matcher(String.valueOf(failure.getMessage())).find()
                ? LinkEnd.PROXY_REFUSED
                : LinkEnd.UNREACHABLE_BY_PROXY;
    }

    @Override
    public String toString() {
        return "Detour[" + carrier.id() + "]";
    }
}
