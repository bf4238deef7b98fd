package org.nonos.mesh.simulator.mesh;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.rendezvous.ClientCore;
import org.nonos.mesh.rendezvous.ClientEffect;
import org.nonos.mesh.rendezvous.ClientInput;
import org.nonos.mesh.rendezvous.ConnectResult;
import org.nonos.mesh.rendezvous.ExposedService;
import org.nonos.mesh.rendezvous.HostCore;
import org.nonos.mesh.rendezvous.HostEffect;
import org.nonos.mesh.rendezvous.HostInput;
import org.nonos.mesh.rendezvous.ReachableNodes;
import org.nonos.mesh.rendezvous.RelayCore;
import org.nonos.mesh.rendezvous.RelayEffect;
import org.nonos.mesh.rendezvous.RelayInput;
import org.nonos.mesh.rendezvous.RequestEffect;
import org.nonos.mesh.rendezvous.RequestFailure;
import org.nonos.mesh.rendezvous.ServiceKeys;
import org.nonos.mesh.rendezvous.ServiceRequest;
import org.nonos.mesh.rendezvous.StreamEffect;
import org.nonos.mesh.rendezvous.StreamEvent;
import org.nonos.mesh.rendezvous.VerifiedRelays;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedProcess;

/** The three cores of hidden services in a simulated node. A visit is a rendezvous, a request and a page. */
final class ServiceSide {

    static final int PORT = 80;

    private static final int PAGE_BYTES = 10_000;
    private static final long TICK_MILLIS = 250;

    /** The defaults of {@code mesh.gateway.service-limits}. */
    private static final RelayCore.Limits LIMITS = new RelayCore.Limits(2_048, 512, 512);

    private final SimulatedNode node;
    private final SimulatedProcess process;

    /** Far from the numbers that the plane gives. */
    private long lastLocalStream = Long.MIN_VALUE;

    private final Role<RelayInput, RelayEffect> relay;
    private final Role<HostInput, HostEffect> host;
    private final Role<ClientInput, ClientEffect> client;

    ServiceSide(SimulatedNode node, SimulatedProcess process) {
        this.node = node;
        this.process = process;

        byte[] realm = MeshSettings.REALM.tag();
        this.relay = new Role<>(
                new RelayCore(node.id(), realm, LIMITS, node.random()),
                event -> event,
                new RelayInput.Tick(),
                this::relayed);
        this.host = new Role<>(
                new HostCore(node.id(), realm, node.random()), event -> event, new HostInput.Tick(), this::hosted);
        this.client = new Role<>(
                new ClientCore(node.id(), realm, node.random()),
                event -> event,
                new ClientInput.Tick(),
                ServiceSide::concluded);
    }

    /** A core with the streams that it holds. */
    private final class Role<I, E> {

        final SimulatedLoop<I, E> loop;
        final Map<Long, ServiceStream> streams = new HashMap<>();
        private final Function<StreamEvent, I> asInput;

        Role(LayerCore<I, E> core, Function<StreamEvent, I> asInput, I tick, Consumer<E> others) {
            this.asInput = asInput;
            this.loop = new SimulatedLoop<>(core, new SimulatedDisk(0), process, effect -> {
                switch (effect) {
                    case RequestEffect.Open it ->
                        node.program()
                                .circuits()
                                .open(
                                        new ServiceCircuits.Key(it.route(), it.purpose(), ServiceRequest.SERVICE),
                                        add(it.stream()));
                    case StreamEffect it -> carryOut(it);
                    default -> others.accept(effect);
                }
            });
            loop.repeat(tick, TICK_MILLIS);
        }

        private void carryOut(StreamEffect effect) {
            boolean last = effect instanceof StreamEffect.Finish || effect instanceof StreamEffect.Break;
            ServiceStream stream = last ? streams.remove(effect.stream()) : streams.get(effect.stream());
            if (stream != null) {
                stream.carryOut(effect);
            }
        }

        ServiceStream add(long number) {
            ServiceStream stream = new ServiceStream(
                    number,
                    event -> process.after(0, () -> {
                        if (event instanceof StreamEvent.Broken) {
                            streams.remove(number);
                        }
                        loop.tell(asInput.apply(event));
                    }));
            streams.put(number, stream);
            return stream;
        }

        ServiceStream release(long number) {
            return Objects.requireNonNull(streams.remove(number));
        }
    }

    void know(Collection<NodeId> others) {
        tellAll(new ReachableNodes(List.copyOf(others)));
    }

    void knowVerified(VerifiedNodes verified) {
        tellAll(new VerifiedRelays(verified));
    }

    private <I extends RelayInput & HostInput & ClientInput> void tellAll(I nodes) {
        relay.loop.tell(nodes);
        host.loop.tell(nodes);
        client.loop.tell(nodes);
    }

    /** Later visits draw none of these as their rendezvous point. */
    void excludePoints(Set<NodeId> nodes) {
        client.loop.tell(new ClientInput.NonRelays(nodes));
    }

    ServiceAddress expose(ExposedService service) {
        IdentityKey key = ServiceKeys.ofService(node.key(), service);
        host.loop.tell(new HostInput.Expose(service, key));
        return ServiceKeys.address(key);
    }

    void visit(ServiceAddress address, String isolation, Attempts.Attempt attempt) {
        visit(address, isolation, attempt::succeed, attempt::fail);
    }

    void visit(ServiceAddress address, String isolation, Runnable succeed, Consumer<String> fail) {
        Ask<ConnectResult> ask = result -> {
            switch (result) {
                case RequestFailure failure -> fail.accept(failure.sentence());
                case ConnectResult.Connected connected ->
                    requestPage(client.release(connected.stream()), succeed, fail);
            }
            return true;
        };
        client.loop.tell(new ClientInput.Connect(
                address,
                ServiceKeys.ofClient(node.key(), address),
                PORT,
                isolation,
                Set.of(),
                Attempts.DEADLINE_MILLIS,
                ask));
    }

    private static void requestPage(ServiceStream stream, Runnable succeed, Consumer<String> fail) {
        stream.send(new byte[1]);
        stream.divert(
                _ -> {
                    succeed.run();
                    stream.finish();
                },
                () -> fail.accept("the rendezvous broke before the page came"));
    }

    /** A stream that a far node has opened. The plane has it once this call has returned. */
    SimulatedStream.Listener accept(long number) {
        ServiceStream stream = relay.add(number);
        process.after(0, () -> {
            node.program().plane().with(number).ifPresent(stream::attach);
            relay.loop.tell(new RelayInput.Accepted(number));
        });
        return stream;
    }

    void acceptLocally(ServiceStream opened) {
        long number = ++lastLocalStream;
        opened.attachLocally(relay.add(number));
        relay.loop.tell(new RelayInput.Accepted(number));
    }

    private void relayed(RelayEffect effect) {
        if (effect instanceof RelayEffect.PassOn it) {
            relay.carryOut(new StreamEffect.SendFrame(it.service(), it.introduction()));
            relay.loop.tell(new RelayInput.PassedOn(it.client(), relay.streams.containsKey(it.service())));
        } else if (effect instanceof RelayEffect.Join it) {
            ServiceStream visitor = relay.release(it.client());
            ServiceStream service = relay.release(it.service());
            service.divert(visitor::send, visitor::finish);
            visitor.divert(service::send, () -> {
                service.finish();
                relay.loop.tell(new RelayInput.Parted(it.client()));
            });
        }
    }

    private void hosted(HostEffect effect) {
        if (effect instanceof HostEffect.Serve it) {
            ServiceStream stream = host.release(it.stream());
            stream.divert(_ -> stream.send(new byte[PAGE_BYTES]), () -> {});
        }
    }

    private static void concluded(ClientEffect effect) {
        if (effect instanceof ClientEffect.Concluded it) {
            it.deliver();
        }
    }
}
