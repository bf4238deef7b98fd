package org.nonos.mesh.apps.sharing.service.zone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.remote.BytePipe;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.InProcessConnection;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.Route;
import org.nonos.mesh.apps.sharing.zone.remote.WireConnection;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.gateway.service.expose.OnionServices;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.FramedStream;
import org.nonos.mesh.gateway.service.forwarding.MeshStream;
import org.nonos.mesh.gateway.service.forwarding.NoPathToSelf;
import org.nonos.mesh.gateway.service.forwarding.PathTooShort;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.gateway.service.forwarding.StreamServices;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.wire.Hashes;

/** Carries the stream service {@code zone} over circuits, in both directions. */
final class CircuitNetwork implements ZoneNetwork, StreamServices {
    private static final String SERVICE = "zone";
    private static final int MAX_SCOPES = 256;

    /** For a dial and one handshake. */
    private static final long DIRECT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final SharedCircuits circuits;
    private final OnionServices hidden;
    private final RingSource rings;
    private final ContactDialer dialer;
    private final ScheduledExecutorService timer;
    private final byte[] vanguardSecret;
    private final CompletableFuture<NodeRoles> roles = new CompletableFuture<>();
    private final Map<Isolation, List<NodeId>> relays = new BoundedMap<>(MAX_SCOPES);
    private final Map<String, Route> routes = new BoundedMap<>(MAX_SCOPES);
    private final Map<String, String> heldBack = Collections.synchronizedMap(new BoundedMap<>(MAX_SCOPES));

    CircuitNetwork(
            SharedCircuits circuits,
            OnionServices hidden,
            RingSource rings,
            ContactDialer dialer,
            ScheduledExecutorService timer,
            byte[] vanguardSecret) {
        this.vanguardSecret = vanguardSecret;
        this.circuits = circuits;
        this.hidden = hidden;
        this.rings = rings;
        this.dialer = dialer;
        this.timer = timer;
    }

    void connect(NodeRoles answering) {
        roles.complete(answering);
    }

    @Override
    public @Nullable Consumer<MeshStream> find(String service) {
        return service.equals(SERVICE) ? stream -> roles.join().server().serve(pipe(stream)) : null;
    }

    BytePipe pipe(ByteStream stream) {
        return new TimedPipe(new FramedStream(stream), timer, circuits::isLineSlow);
    }

    @Override
    public ZoneRing ring() {
        return rings.get();
    }

    @Override
    public Map<NodeId, LinkEnd> dial(List<Contact> contacts) {
        return dialer.dialAll(contacts);
    }

    @Override
    public boolean isHidden() {
        return dialer.isHidden();
    }

    @Override
    public ZoneConnection open(Destination destination, Isolation isolation) throws IOException {
        if ((destination instanceof Destination.Mirror mirror && dialer.isCutOffFrom(mirror.node()))
                || (destination instanceof Destination.Directory directory && dialer.isCutOffFrom(directory.node()))) {
            throw new IOException("the node does not answer");
        }
        String token = isolation.token();
        Set<NodeId> avoid = relaysBefore(isolation);
        long deadline = TimedPipe.deadlineNanos();
        try {
            ZoneConnection connection = new WireConnection(pipe(
                    switch (destination) {
                        case Destination.Directory(NodeId node) ->
                            circuits.open(
                                    new SharedCircuits.Key(
                                                    node, CircuitPurpose.DIRECTORY, token, vanguardsOf(isolation))
                                            .with(isolation.secrecy()),
                                    SERVICE,
                                    avoid,
                                    deadline);
                        case Destination.Mirror(NodeId node) -> toMirror(node, isolation, token, deadline);
                        case Destination.Owner(ServiceAddress address) ->
                            remember(
                                    isolation,
                                    Route.OWNER,
                                    hidden.connect(address, OnionServices.FEATURE_PORT, token, avoid, deadline));
                    }));
            heldBack.remove(isolation.scope());
            return connection;
        } catch (PathTooShort e) {
            heldBack.put(isolation.scope(), e.sentence());
            throw e;
        } catch (NoPathToSelf e) {
            return new InProcessConnection(roles.join().responder()::answer);
        }
    }

    @Override
    public Optional<String> heldBack(Isolation isolation) {
        return Optional.ofNullable(heldBack.get(isolation.scope()));
    }

    private ByteStream toMirror(NodeId mirror, Isolation isolation, String token, long deadlineNanos)
            throws StreamFailure {
        boolean direct = isolation.direct().contains(mirror);
        if (direct) {
            try {
                return remember(
                        isolation,
                        Route.DIRECT,
                        circuits.open(
                                new SharedCircuits.Key(mirror, CircuitPurpose.DIRECT, token, ""),
                                SERVICE,
                                Set.of(),
                                System.nanoTime() + DIRECT_TIMEOUT_NANOS));
            } catch (StreamFailure e) {
                // Circuits also reach a mirror that cannot be dialled.
            }
        }
        ByteStream stream = circuits.open(
                new SharedCircuits.Key(
                        mirror,
                        CircuitPurpose.MIRROR,
                        isolation.secrecy(),
                        token,
                        vanguardsOf(isolation),
                        placeOf(isolation)),
                SERVICE,
                Set.of(),
                deadlineNanos);
        Route relayed = direct ? Route.FALLBACK : Route.RELAYED;
        return remember(isolation, stream.carrier().relays().isEmpty() ? Route.DIRECT : relayed, stream);
    }

    /** Keyed, since routing stores a plain hash of it. */
    private String vanguardsOf(Isolation isolation) {
        return isolation.vanguards().isEmpty()
                ? ""
                : Hashes.domain(
                                "zone-vanguards",
                                vanguardSecret,
                                isolation.vanguards().getBytes(UTF_8))
                        .hex();
    }

    @Override
    public void release(Isolation isolation) {
        circuits.retire(isolation.token());
    }

    @Override
    public boolean isLineSlow() {
        return circuits.isLineSlow();
    }

    @Override
    public boolean isOwnLineSlow() {
        return circuits.isOwnLineSlow();
    }

    @Override
    public boolean isOffline() {
        return dialer.isOffline();
    }

    private static TransferLeg placeOf(Isolation isolation) {
        return new TransferLeg(Hashes.sha256(isolation.scope().getBytes(UTF_8)).start(), isolation.leg());
    }

    @Override
    public synchronized Route route(Isolation isolation) {
        return routes.getOrDefault(isolation.scope(), Route.NONE);
    }

    private synchronized Set<NodeId> relaysBefore(Isolation isolation) {
        return IntStream.range(0, isolation.leg())
                .mapToObj(leg -> relays.getOrDefault(isolation.withLeg(leg), List.of()))
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }

    private synchronized ByteStream remember(Isolation isolation, Route route, ByteStream stream) {
        routes.put(isolation.scope(), route);
        relays.put(isolation, stream.carrier().relays());
        return stream;
    }
}
