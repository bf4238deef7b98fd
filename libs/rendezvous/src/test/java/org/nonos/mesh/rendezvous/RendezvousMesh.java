package org.nonos.mesh.rendezvous;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.ServicePeriod;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedProcess;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;

/** Nodes with the three cores each, joined by streams in virtual time. */
final class RendezvousMesh {

    static final long TRAVEL_MILLIS = 50;
    static final long TICK_MILLIS = 250;

    private static final long NOON = 20_000 * ServicePeriod.LENGTH_MILLIS + ServicePeriod.LENGTH_MILLIS / 2;
    private static final byte[] REALM = {1, 2, 3, 4};

    final VirtualTime time = new VirtualTime();
    final List<Node> nodes = new ArrayList<>();
    final List<Sent> sent = new ArrayList<>();

    /** Requests that never arrive. */
    Predicate<Sent> lost = request -> false;

    /** What introduction points pass on for an introduction. */
    Function<byte[], List<byte[]>> passedOn = List::of;

    /** What rendezvous points make of a service's frames. */
    UnaryOperator<byte[]> joinedFrames = frame -> frame;

    private final Random random;

    record Sent(long atMillis, StreamRoute route, CircuitPurpose purpose, ServiceRequest request, WiredStream stream) {}

    RendezvousMesh(long seed, int size) {
        random = new Random(seed);
        grow(size);
    }

    void grow(int count) {
        for (int i = 0; i < count; i++) {
            nodes.add(new Node());
        }
        nodes.forEach(Node::hearOfOthers);
    }

    Node node(NodeId id) {
        return nodes.stream().filter(node -> node.id.equals(id)).findFirst().orElseThrow();
    }

    List<Sent> sent(Class<? extends ServiceRequest> kind) {
        return sent.stream().filter(one -> kind.isInstance(one.request())).toList();
    }

    private SimulatedWire wire() {
        return new SimulatedWire(time, () -> 1_000 * TRAVEL_MILLIS);
    }

    /** A core with its streams. */
    final class Role<I, E> {
        final SimulatedLoop<I, E> loop;
        private final Function<StreamEvent, I> asInput;
        private final Map<Long, WiredStream> streams = new HashMap<>();
        private final Map<Long, RequestEffect.Open> opening = new HashMap<>();
        private final Set<Long> reached = new HashSet<>();

        Role(
                LayerCore<I, E> core,
                SimulatedProcess process,
                Function<StreamEvent, I> asInput,
                I tick,
                Consumer<E> others) {
            this.asInput = asInput;
            this.loop = new SimulatedLoop<>(core, new SimulatedDisk(0), process, effect -> {
                switch (effect) {
                    case RequestEffect.Open it -> opening.put(it.stream(), it);
                    case StreamEffect.SendFrame it when opening.containsKey(it.stream()) -> dial(it);
                    case StreamEffect.AssumeOk it -> {
                        if (reached.contains(it.stream())) {
                            process.after(0, stream(it.stream())::assumeOk);
                        }
                    }
                    case StreamEffect it -> stream(it.stream()).carryOut(it);
                    default -> others.accept(effect);
                }
            });
            loop.repeat(tick, TICK_MILLIS);
        }

        private void dial(StreamEffect.SendFrame first) {
            SimulatedWire wire = wire();
            RequestEffect.Open open = opening.remove(first.stream());
            Sent request = new Sent(
                    time.nowMillis(),
                    open.route(),
                    open.purpose(),
                    ServiceRequest.decode(first.bytes()).asOptional().orElseThrow(),
                    add(first.stream(), wire));
            sent.add(request);
            if (lost.test(request)) {
                wire.cut();
            } else {
                node(request.route().node()).accept(request.stream());
                request.stream().carryOut(first);
                if (node(request.route().node()).machine.isAlive()) {
                    reached.add(first.stream());
                }
            }
        }

        private WiredStream add(long number, SimulatedWire wire) {
            streams.put(number, new WiredStream(number, wire, event -> loop.tell(asInput.apply(event))));
            return stream(number);
        }

        WiredStream stream(long number) {
            return Objects.requireNonNull(streams.get(number));
        }

        long streamsHeld() {
            return streams.values().stream().filter(WiredStream::isHeld).count();
        }
    }

    final class Node {
        final SimulatedHost machine = new SimulatedHost(time, NOON);
        final List<HostEffect.Serve> served = new ArrayList<>();
        final List<HostEffect.Reachability> reachability = new ArrayList<>();
        final Map<StreamRoute, Long> preparedAtMillis = new HashMap<>();
        final IdentityKey identity;
        final NodeId id;
        final Role<RelayInput, RelayEffect> relay;
        final Role<HostInput, HostEffect> host;
        final Role<ClientInput, ClientEffect> client;

        Node() {
            byte[] seed = new byte[IdentityKey.SEED_BYTES];
            random.nextBytes(seed);
            identity = new IdentityKey(seed);
            id = identity.nodeId();
            SimulatedProcess process = machine.start();
            RelayCore relayCore = new RelayCore(id, REALM, new RelayCore.Limits(64, 64, 4_096), random);
            relay = new Role<>(relayCore, process, event -> event, new RelayInput.Tick(), this::relayed);
            host = new Role<>(
                    new HostCore(id, REALM, random), process, event -> event, new HostInput.Tick(), this::hosted);
            client = new Role<>(
                    new ClientCore(id, REALM, random),
                    process,
                    event -> event,
                    new ClientInput.Tick(),
                    this::concluded);
        }

        private void hearOfOthers() {
            ReachableNodes others = new ReachableNodes(nodes.stream()
                    .map(node -> node.id)
                    .filter(other -> !other.equals(id))
                    .toList());
            relay.loop.tell(others);
            host.loop.tell(others);
            client.loop.tell(others);
        }

        private void accept(WiredStream from) {
            long number = relay.streams.size();
            relay.add(number, wire()).connect(from);
            relay.loop.tell(new RelayInput.Accepted(number));
        }

        private void relayed(RelayEffect effect) {
            if (effect instanceof RelayEffect.PassOn it) {
                passedOn.apply(it.introduction())
                        .forEach(frame ->
                                relay.stream(it.service()).carryOut(new StreamEffect.SendFrame(it.service(), frame)));
                relay.loop.tell(new RelayInput.PassedOn(it.client(), true));
            } else if (effect instanceof RelayEffect.Join it) {
                relay.stream(it.client()).divert(relay.stream(it.service())::carryOut);
                relay.stream(it.service())
                        .divert(message -> relay.stream(it.client())
                                .carryOut(
                                        message instanceof StreamEffect.SendFrame frame
                                                ? new StreamEffect.SendFrame(
                                                        it.client(), joinedFrames.apply(frame.bytes()))
                                                : message));
            }
        }

        private void hosted(HostEffect effect) {
            if (effect instanceof HostEffect.Serve it) {
                host.stream(it.stream()).divert(message -> {});
                served.add(it);
            } else if (effect instanceof HostEffect.Reachability it) {
                reachability.add(it);
            }
        }

        private void concluded(ClientEffect effect) {
            if (effect instanceof ClientEffect.Prepare it) {
                preparedAtMillis.put(it.route(), time.nowMillis());
            } else if (effect instanceof ClientEffect.Concluded it
                    && it.deliver()
                    && it.answer() instanceof ConnectResult.Connected connected) {
                client.stream(connected.stream()).divert(message -> {});
            }
        }
    }
}
