package org.nonos.mesh.apps.sharing.service.zone;

import java.time.Duration;
import org.nonos.mesh.apps.sharing.zone.owner.HiddenServices;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneServer;
import org.nonos.mesh.gateway.service.expose.OnionServices;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The hidden services at which this node serves its own zones. */
record OnionHosting(OnionServices services, CircuitNetwork network, Links links) implements HiddenServices {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static String idOf(Bytes32 zone) {
        return "zone/" + zone.hex();
    }

    @Override
    public ServiceAddress addressOf(Bytes32 zone) {
        return services.addressOf(idOf(zone));
    }

    @Override
    public void start(Bytes32 zone, ZoneServer server) {
        services.host(idOf(zone), stream -> server.serve(network.pipe(stream)));
    }

    @Override
    public void stop(Bytes32 zone) {
        services.remove(idOf(zone));
    }

    @Override
    public boolean awaitReachable(Bytes32 zone) {
        Conditions.await(TIMEOUT, () -> links.all().isEmpty() || services.isReachable(idOf(zone)));
        return !links.all().isEmpty() && services.isReachable(idOf(zone));
    }
}
