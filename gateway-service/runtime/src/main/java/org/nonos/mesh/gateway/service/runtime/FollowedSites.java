package org.nonos.mesh.gateway.service.runtime;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rendezvous.ExposedService;
import reactor.netty.DisposableServer;

/**
 * The sites and web capsules that this node serves because it follows a label. A switch changes only which capsule answers the next
 * request, so the listener, the hidden service and all open connections stay. The follows store what runs, and this class stores nothing.
 */
public final class FollowedSites implements AutoCloseable {

    private static final int PORT = 80;

    /**
     * @param serviceId decides the hidden address
     * @param kind what {@link #check} returned for the capsule
     */
    public record Deployment(String serviceId, boolean atNode, Bytes32 capsule, String kind, long sinceMillis) {}

    private final class Serving {
        final CapsuleLog log = new CapsuleLog();
        final DisposableServer listener;
        final ExposedService service;
        volatile Deployment current;

        Serving(String name, Deployment first) {
            current = first;
            listener = server.host(this::served, capsule -> previous.get().before(name, capsule), log);
            service = new ExposedService(first.serviceId(), first.atNode(), PORT, listener.port(), List.of());
        }

        CapsuleServer.Served served() {
            Deployment now = current;
            return CapsuleServer.Served.at(
                    now.atNode(), now.capsule(), Optional.of(Instant.ofEpochMilli(now.sinceMillis())));
        }

        RunningTree.Activity activity() {
            Deployment now = current;
            return new RunningTree.Activity(
                    now.capsule(),
                    now.kind(),
                    now.sinceMillis(),
                    exposed.view(service).address(),
                    listener.port());
        }
    }

    private final CapsuleServer server;
    private final ExposeHandler exposed;
    private final Supplier<PreviousSites> previous;
    private final Map<String, Serving> byName = new ConcurrentHashMap<>();

    /** @param previous is supplied late, because the follows that provide it depend on this object */
    FollowedSites(CapsuleServer server, ExposeHandler exposed, Supplier<PreviousSites> previous) {
        this.previous = previous;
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
            before.current = next;
            return;
        }
        byName.forEach((other, serving) -> {
            if (!other.equals(name) && serving.service.id().equals(next.serviceId())) {
                throw CallFailure.conflict(
                        ErrorCodes.CONFLICT,
                        "This node already serves the same label as " + other + "; stop one of the two.");
            }
        });
        if (next.atNode() && exposed.isTaken(PORT, before == null ? "" : before.service.id())) {
            throw CallFailure.badRequest(
                    ErrorCodes.PORT_IN_USE,
                    "Port 80 of this node's address is taken; stop the other service, or serve this one hidden.");
        }
        Serving serving = new Serving(name, next);
        withdraw(name);
        exposed.addUnstored(serving.service);
        byName.put(name, serving);
    }

    public synchronized void withdraw(String name) {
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
        byName.values().forEach(it -> it.listener.dispose());
    }
}
