package org.nonos.mesh.simulator.mesh;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ReplyCodec;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.node.ZoneLimits;
import org.nonos.mesh.apps.sharing.zone.owner.HiddenServices;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNode;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneServer;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rendezvous.StreamRoute;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.simulation.SimulatedProcess;

/** Owner, mirror, directory and reader of zones in a simulated node. Zones are always placed at mirrors, and mirrors do not repair. */
final class ZoneSide implements ZoneNetwork, HiddenServices {
    private static final ZoneLimits LIMITS = new ZoneLimits(0, 4_096, 0, 64, false);
    private static final long TICK_MICROS = 5_000_000;

    private final SimulatedNode node;
    private final Coroutines tasks;
    private final NodeRoles roles;
    private List<ZoneNode> listed = List.of();
    private ZoneRing ring = new ZoneRing(MeshSettings.REALM, listed);

    ZoneSide(SimulatedNode node, SimulatedProcess process, Cryptography cryptography) {
        this.node = node;
        this.tasks = new Coroutines(process, cryptography);
        ZoneContext context = new ZoneContext(
                node.key(),
                MeshSettings.REALM,
                () -> process.clocks().wallMillis(),
                () -> process.clocks().steadyMillis(),
                node.random(),
                tasks,
                _ -> {});
        this.roles = NodeRoles.open(context, this, this, node.zoneStorage(), LIMITS);
        roles.ownerUpkeep().start();
        node.after(TICK_MICROS, this::tick);
    }

    private void tick() {
        if (roles.directory().size() > 0 || !roles.owned().zones().isEmpty()) {
            withFreshRing(() -> {
                roles.repairWatch().tick();
                roles.ownerUpkeep().tick();
                roles.directory().tick();
            });
        }
        node.after(TICK_MICROS, this::tick);
    }

    private void withFreshRing(Runnable then) {
        node.program().routing(new RoutingInput.AskZoneNodes(nodes -> {
            // No honest node is an open mirror, so ages do not matter.
            List<ZoneNode> now = nodes.stream()
                    .map(it -> new ZoneNode(
                            it.id(),
                            it.network(),
                            it.roles().directory(),
                            it.roles().openMirror(),
                            0))
                    .toList();
            if (!now.equals(listed)) {
                listed = now;
                ring = new ZoneRing(MeshSettings.REALM, now);
            }
            then.run();
            return true;
        }));
    }

    NodeRoles roles() {
        return roles;
    }

    /** What a user does; it may block. */
    void run(Runnable task) {
        withFreshRing(() -> tasks.execute(task));
    }

    void kill() {
        tasks.kill();
    }

    /** A stream that a far node has opened. */
    SimulatedStream.Listener accept(long stream) {
        return SimulatedStream.Listener.of(
                message -> answer(message, reply -> node.program().plane().reply(stream, reply)));
    }

    /** A stream to this node itself, for which there is no path. */
    void acceptLocally(ServiceStream requester) {
        ServiceStream own = new ServiceStream(0, _ -> {});
        own.divert(message -> answer(message, own::send), () -> {});
        requester.attachLocally(own);
    }

    private void answer(byte[] message, Consumer<byte[]> reply) {
        node.network().zoneMessages().request(message).ifPresent(request -> {
            Runnable answer =
                    () -> reply.accept(ReplyCodec.encode(roles.responder().answer(request)));
            if (RequestCodec.carriesHead(message)) {
                withFreshRing(answer);
            } else {
                answer.run();
            }
        });
    }

    @Override
    public ZoneRing ring() {
        return ring;
    }

    @Override
    public ZoneConnection open(Destination destination, Isolation isolation) throws IOException {
        return switch (destination) {
            case Destination.Directory(NodeId id) ->
                new ZoneStream(node, tasks, routeTo(id, isolation), CircuitPurpose.DIRECTORY, isolation.secrecy());
            case Destination.Mirror(NodeId id) ->
                new ZoneStream(node, tasks, routeTo(id, isolation), CircuitPurpose.MIRROR, isolation.secrecy());
            case Destination.Owner _ -> throw new IOException("simulated owners serve nothing");
        };
    }

    private static StreamRoute routeTo(NodeId id, Isolation isolation) {
        return new StreamRoute(id, isolation.token(), Set.of(), isolation.vanguards());
    }

    @Override
    public void release(Isolation isolation) {
        node.after(0, () -> node.program().circuits().retire(isolation.token()));
    }

    @Override
    public boolean isOffline() {
        return node.links().isEmpty();
    }

    @Override
    public ServiceAddress addressOf(Bytes32 zone) {
        return ServiceAddress.of(zone);
    }

    @Override
    public void start(Bytes32 zone, ZoneServer server) {
        throw new IllegalStateException("the limits allow no self-hosted zone");
    }

    @Override
    public void stop(Bytes32 zone) {}

    @Override
    public boolean awaitReachable(Bytes32 zone) {
        return false;
    }
}
