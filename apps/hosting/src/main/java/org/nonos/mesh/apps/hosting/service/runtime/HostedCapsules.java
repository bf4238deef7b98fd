package org.nonos.mesh.apps.hosting.service.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rendezvous.ExposedService;
import reactor.netty.DisposableServer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * The sites and web capsules that this node serves, kept in the gateway's {@code capsules.json}. An address belongs to a publisher's
 * name for a capsule, so a new version takes the place of the old one and the address stays.
 */
public final class HostedCapsules implements AutoCloseable {
    private static final int MOST = 8;
    private static final int PORT = 80;
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * @param pinnedBefore by the operator; otherwise the pin goes with the service
     * @param startedAtMillis when the capsule took the address
     */
    record Stored(
            String serviceId,
            String capsuleId,
            String kind,
            boolean atNode,
            boolean pinnedBefore,
            long startedAtMillis) {
        Bytes32 capsule() {
            return Bytes32.parseHex(capsuleId).asOptional().orElseThrow();
        }
    }

    private record Serving(
            Stored stored, ExposedService service, DisposableServer listener, CapsuleLog log, long sinceMillis) {}

    private final Path file;
    private final CapsuleClient capsules;
    private final SandboxPool sandboxes;
    private final CapsuleServer server;
    private final ExposeHandler exposed;
    private final FollowedSites followed;
    private final Map<String, Serving> byService = new ConcurrentHashMap<>();

    /** @throws OperatorError when the file cannot be read */
    HostedCapsules(
            Path folder,
            CapsuleClient capsules,
            SandboxPool sandboxes,
            CapsuleServer server,
            ExposeHandler exposed,
            FollowedSites followed) {
        this.followed = followed;
        this.file = folder.resolve("capsules.json");
        this.capsules = capsules;
        this.sandboxes = sandboxes;
        this.server = server;
        this.exposed = exposed;
        try {
            if (Files.exists(file)) {
                List.of(JSON.readValue(file, Stored[].class)).forEach(this::serve);
            }
        } catch (JacksonException | NoSuchElementException e) {
            throw new OperatorError(
                    "capsules-file-damaged",
                    file + " cannot be read; restore it, or delete it and start the capsules again",
                    e);
        }
    }

    private void serve(Stored stored) {
        CapsuleLog log = new CapsuleLog();
        CapsuleServer.Served served = CapsuleServer.Served.at(
                stored.atNode(), stored.capsule(), Instant.ofEpochMilli(stored.startedAtMillis()));
        DisposableServer listener = server.host(() -> served, log);
        ExposedService service =
                new ExposedService(stored.serviceId(), stored.atNode(), PORT, listener.port(), List.of());
        exposed.addUnstored(service);
        byService.put(stored.serviceId(), new Serving(stored, service, listener, log, System.currentTimeMillis()));
    }

    /** Blocks; durable when it returns. Returns the id of the capsule that had the address until now. */
    public Optional<String> start(Bytes32 id, boolean atNode, String allowed) {
        return capsules.leased(id, () -> startLeased(id, atNode, allowed));
    }

    private Optional<String> startLeased(Bytes32 id, boolean atNode, String allowed) {
        SandboxMessage.Opened opened = server.requireServable(id, allowed);
        CapsuleView capsule = capsules.hold(id, Long.MAX_VALUE);
        String serviceId = Hashes.domain(
                        "capsule-service",
                        capsule.getPublisher().toByteArray(),
                        capsule.getName().getBytes(UTF_8))
                .hex()
                .substring(0, 16);
        return replace(new Stored(
                serviceId,
                id.hex(),
                opened.kind().id(),
                atNode,
                find(id).map(it -> it.stored().pinnedBefore()).orElse(capsule.getPinnedByOperator()),
                find(id).map(it -> it.stored().startedAtMillis()).orElseGet(server.clock()::getAsLong)));
    }

    private synchronized Optional<String> replace(Stored next) {
        Serving before = byService.get(next.serviceId());
        if (before != null && before.stored().equals(next)) {
            return Optional.empty();
        }
        if (before == null && byService.size() >= MOST) {
            throw CallFailure.badRequest(
                    ErrorCodes.TOO_MANY_SERVICES, "This node serves " + MOST + " capsules already; stop one.");
        }
        if (next.atNode() && exposed.isTaken(PORT, next.serviceId())) {
            throw CallFailure.badRequest(
                    ErrorCodes.PORT_IN_USE,
                    "Port 80 of this node's address is taken already. Stop the other service, or leave out --public.");
        }
        capsules.pin(next.capsule(), true);
        keep(next.serviceId(), Stream.of(next));
        if (before != null) {
            withdraw(before);
        }
        serve(next);
        if (before != null && !before.stored().capsuleId().equals(next.capsuleId())) {
            release(before.stored());
            return Optional.of(before.stored().capsuleId());
        }
        return Optional.empty();
    }

    /** Blocks; false where it is not served. */
    public synchronized boolean stop(Bytes32 id) {
        Optional<Serving> serving = find(id);
        serving.ifPresent(it -> {
            keep(it.stored().serviceId(), Stream.of());
            withdraw(it);
            release(it.stored());
        });
        return serving.isPresent();
    }

    private void keep(String without, Stream<Stored> with) {
        Stream<Stored> others = byService.values().stream()
                .map(Serving::stored)
                .filter(it -> !it.serviceId().equals(without));
        DataFolder.replacePrivateFile(
                file, JSON.writeValueAsBytes(Stream.concat(others, with).toList()));
    }

    private void withdraw(Serving it) {
        byService.remove(it.service().id());
        exposed.withdraw(it.service().id());
        it.listener().dispose();
    }

    private void release(Stored stored) {
        if (followed.nameOf(stored.capsule()).isEmpty()) {
            sandboxes.kill(stored.capsule());
        }
        if (!stored.pinnedBefore()) {
            capsules.pin(stored.capsule(), false);
        }
    }

    private Optional<Serving> find(Bytes32 id) {
        return byService.values().stream()
                .filter(it -> it.stored().capsule().equals(id))
                .findFirst();
    }

    /** Empty where it is not served. */
    public Optional<byte[]> log(Bytes32 id) {
        return find(id).map(it -> it.log().bytes()).or(() -> followed.log(id));
    }

    Stream<RunningTree.Activity> activities() {
        Stream<RunningTree.Activity> started = byService.values().stream()
                .map(it -> new RunningTree.Activity(
                        it.stored().capsule(),
                        it.stored().kind(),
                        it.sinceMillis(),
                        exposed.view(it.service()).address(),
                        exposed.view(it.service()).postQuantumAddress(),
                        it.listener().port()));
        return Stream.concat(started, followed.activities());
    }

    @Override
    public void close() {
        byService.values().forEach(it -> it.listener().dispose());
    }
}
