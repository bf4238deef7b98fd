package org.nonos.mesh.gateway.service.network;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.gateway.portmap.Mapping;
import org.nonos.mesh.gateway.service.attach.Attachments;
import org.nonos.mesh.gateway.service.beacon.BeaconSockets;
import org.nonos.mesh.gateway.service.link.Interfaces;
import org.nonos.mesh.gateway.service.link.Links;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices when this machine's network changes, and has links, beacons, the router's mapping and the other layers follow. */
public final class NetworkWatch implements AutoCloseable {

    /** Between two calls of {@link #look}. */
    public static final long LOOK_MILLIS = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(NetworkWatch.class);

    private record Surroundings(Set<InetAddress> assigned, Set<InetAddress> running, Optional<InetAddress> router) {
        static Surroundings now() {
            return new Surroundings(Interfaces.assigned(), Set.copyOf(Interfaces.running()), Interfaces.router());
        }
    }

    private final Links links;
    private final Attachments layers;
    private final Optional<BeaconSockets> beacons;
    private final MappingService mappings;
    private final ClockService clock;
    private final boolean loopback;
    private final Optional<EndpointFile> endpointFile;
    private Surroundings seen = Surroundings.now();
    private Optional<String> mapped = Optional.empty();

    /** @param loopback all links end on this machine, in a mesh of its own or at an overlay's daemon: interfaces and router mean nothing */
    public NetworkWatch(
            Links links,
            Attachments layers,
            Optional<BeaconSockets> beacons,
            MappingService mappings,
            ClockService clock,
            boolean loopback,
            Optional<Path> endpointFile) {
        this.endpointFile = endpointFile.map(EndpointFile::new);
        this.links = links;
        this.layers = layers;
        this.beacons = beacons;
        this.mappings = mappings;
        this.clock = clock;
        this.loopback = loopback;
    }

    /** Once links are accepted. */
    public void start() {
        if (!loopback) {
            mappings.ask(links.port());
        }
        announce(false);
    }

    /** From one thread. What fails is tried again by the next look. */
    public void look() {
        try {
            boolean slept = clock.look();
            announce(!loopback && follow(Surroundings.now(), slept));
        } catch (RuntimeException e) {
            LOG.warn("the node cannot follow a change of network yet: {}", e.getMessage());
        }
    }

    /** Returns whether the machine has moved. */
    private boolean follow(Surroundings now, boolean slept) {
        boolean moved = slept || !now.equals(seen);
        if (moved) {
            Set<InetAddress> lost = new HashSet<>(seen.assigned());
            lost.removeAll(now.assigned());
            if (!lost.isEmpty()) {
                links.lose(lost);
            }
            beacons.ifPresent(BeaconSockets::restart);
            mappings.ask(links.port());
            seen = now;
        }
        return moved;
    }

    private void announce(boolean moved) {
        Optional<String> outside = endpointFile
                .flatMap(file -> file.read(links.port()))
                .or(() -> mappings.last() instanceof Mapping.Mapped it
                        ? Optional.of(it.outside().text())
                        : Optional.empty());
        if (moved || !outside.equals(mapped)) {
            mapped = outside;
            List<String> before = links.endpoints();
            links.refreshEndpoints(outside);
            layers.moved(links);
            if (!before.equals(links.endpoints())) {
                LOG.info(
                        "the node now listens on {}",
                        links.endpoints().isEmpty() ? "no network" : String.join(", ", links.endpoints()));
            }
        }
    }

    @Override
    public void close() {
        mappings.close();
    }
}
