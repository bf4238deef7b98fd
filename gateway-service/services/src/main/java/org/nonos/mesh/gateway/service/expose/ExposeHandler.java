package org.nonos.mesh.gateway.service.expose;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.MeshStream;
import org.nonos.mesh.gateway.service.forwarding.StreamServices;
import org.nonos.mesh.gateway.stream.ServiceLimits;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.ExposedService;
import org.nonos.mesh.rendezvous.ServiceGreeting;
import org.nonos.mesh.rendezvous.ServiceRequest;

/** The exposed services of this node: kept, listed, and served. */
public final class ExposeHandler implements StreamServices {

    private static final int ID_BYTES = 8;

    private final NodeId self;
    private final ExposedServiceStore store;
    private final ServiceLimits limits;
    private final LocalTarget targets;
    private final OnionServices hidden;
    private final RandomGenerator random;

    /** Of capsules, whose local ports are others after each start. */
    private final Map<String, ExposedService> unstored = new ConcurrentHashMap<>();

    /**
     * What an operator is shown of a service.
     *
     * @param address what callers name
     * @param postQuantumAddress also names the service's post-quantum key; it is empty for a service at the node's own address
     * @param introductionPoints that stand now; 0 for a service at the node's own address
     * @param directories nodes that keep its descriptor
     * @param suspended whether it came from a backup, and waits for {@link #confirm}
     */
    public record View(
            ExposedService service,
            String address,
            String postQuantumAddress,
            int introductionPoints,
            int directories,
            boolean suspended) {

        View(
                ExposedService service,
                String address,
                String postQuantumAddress,
                int introductionPoints,
                int directories) {
            this(service, address, postQuantumAddress, introductionPoints, directories, false);
        }
    }

    private ExposeHandler(
            OnionServices hidden, ExposedServiceStore store, ServiceLimits limits, RandomGenerator random) {
        this.self = hidden.self();
        this.store = store;
        this.limits = limits;
        this.targets = hidden.targets();
        this.hidden = hidden;
        this.random = random;
    }

    /**
     * @param restored whether the folder comes from a backup, which may have services that were removed since
     * @throws org.nonos.mesh.kit.health.OperatorError when the services kept in the folder cannot be read
     */
    public static ExposeHandler open(
            Path folder, boolean restored, OnionServices hidden, ServiceLimits limits, RandomGenerator random) {
        ExposedServiceStore store = new ExposedServiceStore(folder);
        if (restored) {
            store.suspendAll();
        }
        ExposeHandler handler = new ExposeHandler(hidden, store, limits, random);
        handler.stored().forEach(hidden::host);
        return handler;
    }

    /** Returns the stored services that are not suspended. */
    List<ExposedService> stored() {
        return store.all().stream().filter(it -> !store.isSuspended(it.id())).toList();
    }

    /** Serves a service that has come from a backup. */
    public synchronized Decoded<View> confirm(String id) {
        return find(store.all(), id).then(service -> {
            if (store.isSuspended(id)) {
                store.confirm(id);
                hidden.host(service);
            }
            return Decoded.ok(view(service));
        });
    }

    private static Decoded<ExposedService> find(List<ExposedService> services, String id) {
        return services.stream()
                .filter(service -> service.id().equals(id))
                .findFirst()
                .map(Decoded::ok)
                .orElse(Decoded.refused(
                        "no-such-service",
                        "This node exposes no service with that id. Run mesh expose to list the services."));
    }

    public List<View> all() {
        return store.all().stream().map(this::view).toList();
    }

    /** How it stands now. */
    public View view(ExposedService service) {
        if (store.isSuspended(service.id())) {
            return new View(service, "", "", 0, 0, true);
        }
        return service.atNode() ? new View(service, self.onionAddress().text(), "", 0, 0) : hidden.view(service);
    }

    /**
     * Refused with a code and a sentence for the operator.
     *
     * @param lastCheck runs once the request is known to be valid, and may refuse it by throwing
     */
    public synchronized Decoded<View> add(
            boolean atNode, int port, String targetHost, int targetPort, List<Bytes32> clients, Runnable lastCheck) {
        String host = TargetDialer.normalise(targetHost);
        if (!targets.dialer().allows(host)) {
            return Decoded.refused(
                    ErrorCodes.HOST_NOT_ALLOWED,
                    "This node may not forward connections to that host. Add its name, without a port, to mesh.gateway.service-hosts and restart the gateway.");
        }
        List<ExposedService> known = served();
        if (known.size() >= limits.maxServices()) {
            return Decoded.refused(
                    "too-many-services",
                    "This node has reached its limit of exposed services. Remove one with mesh expose --remove.");
        }
        if (atNode && known.stream().anyMatch(other -> other.atNode() && other.port() == port)) {
            return Decoded.refused(
                    "port-in-use",
                    "Port " + port
                            + " of this node's address is taken already. Remove the other service, or choose another"
                            + " port with --as.");
        }
        byte[] id = new byte[ID_BYTES];
        random.nextBytes(id);
        return ExposedService.of(HexFormat.of().formatHex(id), atNode, port, targetPort, clients)
                .then(service -> Decoded.ok(service.onHost(host)))
                .then(service -> {
                    lastCheck.run();
                    store.add(service);
                    hidden.host(service);
                    return Decoded.ok(view(service));
                });
    }

    /** Names who may know of a service from now on; the address stays. */
    public synchronized Decoded<View> clients(String id, List<Bytes32> clients) {
        return find(store.all(), id)
                .then(old -> ExposedService.of(id, old.atNode(), old.port(), old.targetPort(), clients)
                        .then(service -> Decoded.ok(service.onHost(old.targetHost()))))
                .then(service -> {
                    store.add(service);
                    hidden.remove(id);
                    if (!store.isSuspended(id)) {
                        hidden.host(service);
                    }
                    return Decoded.ok(view(service));
                });
    }

    public synchronized boolean remove(String id) {
        boolean known = store.remove(id);
        if (known) {
            hidden.remove(id);
        }
        return known;
    }

    private List<ExposedService> served() {
        return Stream.concat(store.all().stream(), unstored.values().stream()).toList();
    }

    /** Whether a service other than that of this id has the port at the node's own address. */
    public boolean isTaken(int port, String id) {
        return served().stream()
                .anyMatch(other ->
                        other.atNode() && other.port() == port && !other.id().equals(id));
    }

    /** For as long as this process runs, or until {@link #withdraw}; {@link #all} does not list it. */
    public synchronized void addUnstored(ExposedService service) {
        unstored.put(service.id(), service);
        hidden.host(service);
    }

    /** Of {@link #addUnstored}. */
    public synchronized void withdraw(String id) {
        unstored.remove(id);
        hidden.remove(id);
    }

    public int connections() {
        return targets.connections();
    }

    @Override
    public @Nullable Consumer<MeshStream> find(String service) {
        return service.equals(ServiceRequest.SERVICE)
                ? hidden::serve
                : findAtNode(service)
                        .<Consumer<MeshStream>>map(it -> it::accept)
                        .orElse(null);
    }

    Optional<Consumer<ByteStream>> findAtNode(String service) {
        for (ExposedService exposed : served()) {
            if (store.isSuspended(exposed.id())) {
                continue;
            }
            if (exposed.atNode() && service.equals(ServiceGreeting.nodeService(exposed.port()))) {
                return Optional.of(stream -> targets.open(stream, exposed));
            }
            if (exposed.atNode() && service.equals(ServiceGreeting.nodeServiceLeg(exposed.port()))) {
                return Optional.of(stream -> targets.join(stream, exposed.id()));
            }
        }
        return Optional.empty();
    }
}
