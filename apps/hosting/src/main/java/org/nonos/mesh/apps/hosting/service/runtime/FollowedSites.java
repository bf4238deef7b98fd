package org.nonos.mesh.apps.hosting.service.runtime;

import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.site.SiteMeters;
import org.nonos.mesh.apps.hosting.service.site.SitePort;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rendezvous.ExposedService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.netty.DisposableServer;

/**
 * The sites and web capsules that this node serves because it follows a label. A switch changes only which capsule answers the next
 * request, so the listener, the hidden service and all open connections stay. The follows store what runs, and this class stores nothing.
 */
public final class FollowedSites implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FollowedSites.class);
    private static final int PORT = 80;

    /**
     * @param serviceId decides the hidden address
     * @param kind what {@link #check} returned for the capsule
     * @param listen is the address of the site's ordinary port
     */
    public record Deployment(
            String serviceId,
            boolean atNode,
            Bytes32 capsule,
            String kind,
            long sinceMillis,
            Optional<InetSocketAddress> listen) {}

    private final class Serving {
        final CapsuleLog log;
        final DisposableServer listener;
        final ExposedService service;
        volatile Deployment current;

        Serving(String name, Deployment first, CapsuleLog log) {
            this.log = log;
            current = first;
            listener = server.host(
                    this::served, capsule -> adjacent.get().before(name, capsule), Optional.of(metersOf(name)), log);
            service = new ExposedService(first.serviceId(), first.atNode(), PORT, listener.port(), List.of());
        }

        CapsuleServer.Served served() {
            Deployment now = current;
            return CapsuleServer.Served.at(now.atNode(), now.capsule(), Instant.ofEpochMilli(now.sinceMillis()));
        }

        RunningTree.Activity activity() {
            Deployment now = current;
            return new RunningTree.Activity(
                    now.capsule(),
                    now.kind(),
                    now.sinceMillis(),
                    exposed.view(service).address(),
                    exposed.view(service).postQuantumAddress(),
                    listener.port());
        }
    }

    /** A port outlasts a change of the site's mesh address, so it has its own reference to the capsule. */
    private record Port(SitePort socket, AtomicReference<Bytes32> capsule) {}

    private final CapsuleServer server;
    private final ExposeHandler exposed;
    private final Supplier<AdjacentSites> adjacent;
    private final Function<InetSocketAddress, Optional<AllowedHosts>> hostsAt;
    private final MeterRegistry registry;
    private final Map<String, SiteMeters> meters = new HashMap<>();
    private final Map<String, Serving> byName = new ConcurrentHashMap<>();
    private final Map<String, Port> ports = new HashMap<>();

    /**
     * @param adjacent is supplied late, because the follows that provide it depend on this object
     * @param hostsAt returns the names that a port answers to, or nothing if it answers to all
     */
    FollowedSites(
            CapsuleServer server,
            ExposeHandler exposed,
            Supplier<AdjacentSites> adjacent,
            Function<InetSocketAddress, Optional<AllowedHosts>> hostsAt,
            MeterRegistry registry) {
        this.hostsAt = hostsAt;
        this.adjacent = adjacent;
        this.registry = registry;
        this.server = server;
        this.exposed = exposed;
    }

    /**
     * Returns the kind of a held capsule, and runs none of it. It blocks.
     *
     * @throws CallFailure if the capsule answers no requests, or asks for more than is allowed
     */
    public String check(Bytes32 id, String allowed) {
        return server.requireServable(id, allowed).kind().id();
    }

    /** Requests a page of a capsule that has passed {@link #check}, and throws a {@link CallFailure} if that fails. It blocks. */
    public void probe(Bytes32 id, String path) {
        new SiteProbe(server).run(id, path);
    }

    /** Lets the capsule answer this follow's requests from now on. If it throws, nothing has changed. */
    public synchronized void serve(String name, Deployment next) {
        Serving before = byName.get(name);
        if (before != null
                && before.service.id().equals(next.serviceId())
                && before.service.atNode() == next.atNode()) {
            listen(name, next, before.log);
            before.current = next;
            return;
        }
        byName.forEach((other, serving) -> {
            if (!other.equals(name) && serving.service.id().equals(next.serviceId())) {
                throw CallFailure.conflict(
                        ErrorCodes.NAME_TAKEN,
                        "This node already serves the same label as " + other + "; stop one of the two.");
            }
        });
        if (next.atNode() && exposed.isTaken(PORT, before == null ? "" : before.service.id())) {
            throw CallFailure.badRequest(
                    ErrorCodes.PORT_IN_USE,
                    "Port 80 of this node's address is taken; stop the other service, or serve this one hidden.");
        }
        CapsuleLog log = before == null ? new CapsuleLog() : before.log;
        listen(name, next, log);
        Serving serving = new Serving(name, next, log);
        withdrawFromMesh(name);
        exposed.addUnstored(serving.service);
        byName.put(name, serving);
    }

    /** The earlier port stays open if the new one cannot be bound. */
    private void listen(String name, Deployment next, CapsuleLog log) {
        Optional<Port> before = Optional.ofNullable(ports.get(name));
        if (before.map(it -> it.socket().address()).equals(next.listen())) {
            before.ifPresent(it -> it.capsule().set(next.capsule()));
            return;
        }
        if (next.listen().isEmpty()) {
            closePort(name);
            return;
        }
        InetSocketAddress address = next.listen().get();
        Optional<Port> inTheWay = before.filter(it -> it.socket().address().getPort() == address.getPort());
        inTheWay.ifPresent(_ -> closePort(name));
        try {
            openPort(name, address, new AtomicReference<>(next.capsule()), log);
        } catch (CallFailure e) {
            inTheWay.ifPresent(it -> openPort(name, it.socket().address(), it.capsule(), log));
            throw e;
        }
        if (!next.atNode() && !address.getAddress().isLoopbackAddress()) {
            LOG.warn(
                    "{} listens on the public port {}, so whoever reaches that port learns which machine hosts the hidden site",
                    name,
                    address.getPort());
        }
    }

    private void openPort(String name, InetSocketAddress address, AtomicReference<Bytes32> capsule, CapsuleLog log) {
        SitePort socket = server.open(
                address,
                hostsAt.apply(address),
                name,
                () -> Objects.requireNonNull(capsule.get()),
                adjacent,
                metersOf(name),
                log);
        closePort(name);
        ports.put(name, new Port(socket, capsule));
    }

    private SiteMeters metersOf(String name) {
        return meters.computeIfAbsent(name, _ -> new SiteMeters(registry, name));
    }

    private void closePort(String name) {
        Optional.ofNullable(ports.remove(name)).ifPresent(it -> it.socket().close());
    }

    /** Closes all ordinary ports once their requests are answered. The node calls this while the state layer still runs. */
    public synchronized void drain() {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            ports.values().forEach(it -> threads.execute(it.socket()::drain));
        }
        ports.clear();
    }

    public synchronized void withdraw(String name) {
        closePort(name);
        withdrawFromMesh(name);
        Optional.ofNullable(meters.remove(name)).ifPresent(SiteMeters::close);
    }

    private void withdrawFromMesh(String name) {
        Serving serving = byName.remove(name);
        if (serving != null) {
            exposed.withdraw(serving.service.id());
            serving.listener.dispose();
        }
    }

    public Optional<String> address(String name) {
        return Optional.ofNullable(byName.get(name)).map(it -> it.activity().address());
    }

    /** Returns the name of a follow that serves this capsule. */
    public Optional<String> nameOf(Bytes32 id) {
        return byName.entrySet().stream()
                .filter(it -> it.getValue().current.capsule().equals(id))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    Optional<byte[]> log(Bytes32 id) {
        return nameOf(id).map(byName::get).map(it -> it.log.bytes());
    }

    Stream<RunningTree.Activity> activities() {
        return byName.values().stream().map(Serving::activity);
    }

    @Override
    public void close() {
        drain();
        byName.values().forEach(it -> it.listener.dispose());
    }
}
