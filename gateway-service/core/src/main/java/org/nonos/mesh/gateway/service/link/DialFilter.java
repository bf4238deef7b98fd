package org.nonos.mesh.gateway.service.link;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.link.Carrier;

/**
 * Decides to which addresses this node opens links, whichever layer asks and whoever has supplied the address.
 *
 * @param exceptions are dialled although they lie outside the scope
 */
public record DialFilter(DialScope scope, List<Endpoint> exceptions) {

    public static final DialFilter NONE = new DialFilter(DialScope.ANY, List.of());

    /** Returns the addresses of a target that may be dialled. A name is judged by the addresses that the lookup has given. */
    Stream<InetSocketAddress> addresses(String target, boolean lookUpNames) {
        boolean excepted =
                Endpoint.parse(target).asOptional().filter(exceptions::contains).isPresent();
        return Endpoints.parseAll(target, lookUpNames).stream().filter(address -> excepted || allows(address));
    }

    boolean allows(InetSocketAddress address) {
        return scope.allows(address.getAddress().getAddress());
    }

    /** An onion address leads to no IP address, but the program of a bridge connects to one from this machine. */
    boolean allows(Detour detour) {
        return detour.carrier() != Carrier.OBFS4
                || addresses(NetUtil.toSocketAddressString(detour.host(), detour.port()), false)
                        .findAny()
                        .isPresent();
    }
}
