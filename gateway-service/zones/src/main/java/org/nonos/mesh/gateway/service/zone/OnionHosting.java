package org.nonos.mesh.gateway.service.zone;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.nonos.mesh.gateway.service.expose.OnionServices;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.zone.owner.HiddenServices;
import org.nonos.mesh.gateway.zone.remote.ZoneServer;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The hidden services at which this node serves its own zones. */
record OnionHosting(OnionServices services, CircuitNetwork network, Links links) implements HiddenServices {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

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
        long deadline = TimedPipe.deadlineNanos();
        while (!links.all().isEmpty()
                && System.nanoTime() - deadline < 0
                && !Thread.currentThread().isInterrupted()) {
            if (services.isReachable(idOf(zone))) {
                return true;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return false;
    }
}
