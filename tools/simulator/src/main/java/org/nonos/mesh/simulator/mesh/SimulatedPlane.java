package org.nonos.mesh.simulator.mesh;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.forwarding.CellOutlet;
import org.nonos.mesh.gateway.forwarding.ForwardingCore;
import org.nonos.mesh.gateway.forwarding.ForwardingEffect;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.gateway.forwarding.SlowLineDetector;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.RoutingEffect;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.simulation.SimulatedProcess;
import org.nonos.mesh.simulation.SimulatedTicks;

/** The gateway's forwarding plane in a simulated node: cells go to links, hops to routing, streams to the state layer. */
final class SimulatedPlane {

    private static final long TICK_MILLIS = 250;

    private final ForwardingCore core;
    private final SimulatedProcess process;
    private final Map<NodeId, SimulatedLink> links;
    private final Consumer<RoutingInput> routing;
    private final Consumer<FareCount> trust;
    private final BiFunction<Long, String, SimulatedStream.Listener> server;
    private final Map<Long, SimulatedStream> streams = new HashMap<>();
    private final ArrayDeque<ForwardingInput> inbox = new ArrayDeque<>();
    private final CellOutlet outlet = new Outlet();
    private final SimulatedTicks ticks;
    private long slowUntilMillis = Long.MIN_VALUE;
    private long streamNumbers;
    private boolean stepping;

    /** @param server who answers on a stream that a far node has opened, by its number and service */
    SimulatedPlane(
            ForwardingCore core,
            SimulatedProcess process,
            Map<NodeId, SimulatedLink> links,
            Consumer<RoutingInput> routing,
            Consumer<FareCount> trust,
            BiFunction<Long, String, SimulatedStream.Listener> server) {
        this.trust = trust;
        this.core = core;
        this.process = process;
        this.links = links;
        this.routing = routing;
        this.server = server;
        this.ticks = new SimulatedTicks(core, process, TICK_MILLIS, () -> tell(new ForwardingInput.Tick()));
    }

    /** One after the other, as on the plane's thread. */
    void tell(ForwardingInput input) {
        if (input instanceof ForwardingInput.StreamFinish(long stream, EndReason reason) && reason != EndReason.DONE) {
            streams.remove(stream);
        }
        inbox.add(input);
        drain();
    }

    private void drain() {
        if (stepping) {
            return;
        }
        stepping = true;
        try {
            Clocks clocks = process.clocks();
            while (!inbox.isEmpty()) {
                core.step(inbox.remove(), clocks, this::carryOut);
            }
            core.pump(outlet);
            ticks.stepped(clocks);
        } finally {
            stepping = false;
        }
    }

    /** What came together goes on together. */
    void cells(NodeId peer, byte[][] cells) {
        for (byte[] cell : cells) {
            inbox.add(new ForwardingInput.CellIn(peer, cell));
        }
        drain();
    }

    private final class Outlet implements CellOutlet {

        @Override
        public boolean wantsCells(NodeId peer) {
            SimulatedLink link = links.get(peer);
            return link != null && link.wantsCells();
        }

        @Override
        public int maxCells(NodeId peer) {
            SimulatedLink link = links.get(peer);
            return link == null ? 0 : link.maxCells();
        }

        @Override
        public void send(NodeId peer, byte[][] cells, int count) {
            SimulatedLink link = links.get(peer);
            if (link != null) {
                byte[][] sent = Arrays.copyOf(cells, count);
                for (int i = 0; i < count; i++) {
                    cells[i] = link.from().network().cells().take();
                }
                link.cells(sent);
            }
        }
    }

    private void carryOut(ForwardingEffect effect) {
        switch (effect) {
            case ForwardingEffect.AnchorClosed(long cycle, byte[] anchor) ->
                routing.accept(new RoutingInput.CycleClosed(cycle, Bytes32.of(anchor)));
            case ForwardingEffect.LinkWanted(NodeId peer) -> routing.accept(new RoutingInput.LinkWanted(peer));
            case ForwardingEffect.RecordWanted(NodeId peer) -> routing.accept(new RoutingInput.RecordWanted(peer));
            case ForwardingEffect.OriginDialled(long handle, byte[] record) ->
                routing.accept(new RoutingInput.OriginDialled(handle, record));
            case ForwardingEffect.CreateIn it ->
                routing.accept(new RoutingInput.CreateIn(
                        it.request(),
                        it.peer(),
                        it.handshake(),
                        process.clocks().wallMillis()));
            case ForwardingEffect.OriginCreated(long handle, byte[] reply) ->
                routing.accept(new RoutingInput.OriginCreated(handle, reply));
            case ForwardingEffect.OriginExtended(long handle, byte[] reply) ->
                routing.accept(new RoutingInput.OriginExtended(handle, reply));
            case ForwardingEffect.CircuitClosed it ->
                routing.accept(new RoutingInput.CircuitClosed(it.handle(), it.end(), it.hop()));
            case ForwardingEffect.CircuitUse it ->
                routing.accept(new RoutingInput.CircuitUse(
                        it.handle(), it.bytesIn(), it.bytesOut(), it.openStreams(), it.paidHops(), it.spentUnits()));
            case ForwardingEffect.FareWithheld(long handle, int hop) ->
                routing.accept(new RoutingInput.FareWithheld(handle, hop));
            case ForwardingEffect.CircuitDraining(long handle, int hop) ->
                routing.accept(new RoutingInput.CircuitDraining(handle, hop));
            case ForwardingEffect.LinkSlow(NodeId peer) -> routing.accept(new RoutingInput.LinkSlow(peer));
            case ForwardingEffect.LineSlow(boolean own) -> {
                slowUntilMillis = process.clocks().steadyMillis() + SlowLineDetector.HOLD_MILLIS;
                if (own) {
                    routing.accept(new RoutingInput.LineSlow());
                }
                List.copyOf(streams.values()).forEach(SimulatedStream::lineSlow);
            }
            case ForwardingEffect.Counted(FareCount count) -> trust.accept(count);
            case ForwardingEffect.ServeStream(long stream, String service) ->
                streams.put(stream, new SimulatedStream(stream, this::tell, server.apply(stream, service)));
            case ForwardingEffect.StreamWritable(long stream, int pieces) ->
                with(stream).ifPresent(it -> it.writable(pieces));
            case ForwardingEffect.StreamConnected(long stream) -> with(stream).ifPresent(SimulatedStream::connected);
            case ForwardingEffect.StreamData(long stream, byte[] data) ->
                with(stream).ifPresent(it -> it.data(data));
            case ForwardingEffect.StreamEnded(long stream, var reason, String detail) ->
                Optional.ofNullable(streams.remove(stream))
                        .ifPresent(it -> it.heardEnd(detail.isEmpty() ? reason.name() : detail));
            case ForwardingEffect.CloseLink(NodeId peer, LinkEnd reason) ->
                Optional.ofNullable(links.get(peer)).ifPresent(link -> link.close(reason));
            case ForwardingEffect.CircuitReady _,
                    ForwardingEffect.StreamDraining _,
                    ForwardingEffect.KeepQueueShort _,
                    ForwardingEffect.Penalise _,
                    ForwardingEffect.Refused _ -> {}
        }
    }

    Optional<SimulatedStream> with(long stream) {
        return Optional.ofNullable(streams.get(stream));
    }

    /** A stream to a service at the end of a circuit. */
    SimulatedStream open(long handle, String service, SimulatedStream.Listener listener) {
        return open(handle, service, false, listener);
    }

    boolean isLineSlow() {
        return process.clocks().steadyMillis() < slowUntilMillis;
    }

    /** @param replaceable whether the listener asks for another circuit if this one closes */
    SimulatedStream open(long handle, String service, boolean replaceable, SimulatedStream.Listener listener) {
        long number = ++streamNumbers;
        SimulatedStream stream = new SimulatedStream(number, this::tell, listener);
        streams.put(number, stream);
        tell(new ForwardingInput.OpenStream(number, handle, service, replaceable));
        return stream;
    }

    /** Answers on a stream that a far node has opened. */
    void reply(long stream, byte[] message) {
        with(stream).ifPresent(it -> it.send(message));
    }

    /** What routing wants of the plane; false when it is no matter of the plane's. */
    boolean carryOut(RoutingEffect effect) {
        Optional<ForwardingInput> input = switch (effect) {
            case RoutingEffect.CreateOrigin it ->
                Optional.of(new ForwardingInput.CreateOrigin(it.handle(), it.firstHop(), it.handshake()));
            case RoutingEffect.ExtendOrigin it ->
                Optional.of(new ForwardingInput.ExtendOrigin(it.handle(), it.nextHop(), it.handshake()));
            case RoutingEffect.DialOrigin it -> Optional.of(new ForwardingInput.DialOrigin(it.handle(), it.nextHop()));
            case RoutingEffect.PeerRecord it -> Optional.of(new ForwardingInput.PeerRecord(it.peer(), it.record()));
            case RoutingEffect.InstallHop it ->
                Optional.of(new ForwardingInput.InstallHop(it.handle(), it.keyMaterial()));
            case RoutingEffect.OriginReady it -> {
                List<NodeId> hops = it.path().hops();
                yield Optional.of(new ForwardingInput.OriginReady(it.handle(), hops.getLast(), hops, it.fare()));
            }
            case RoutingEffect.DestroyOrigin it ->
                Optional.of(new ForwardingInput.DestroyOrigin(it.handle(), it.reason()));
            case RoutingEffect.InstallRelay it ->
                Optional.of(new ForwardingInput.InstallRelay(it.request(), it.keyMaterial(), it.reply()));
            case RoutingEffect.RefuseLink(NodeId peer) -> Optional.of(new ForwardingInput.RefuseLink(peer));
            case RoutingEffect.ExpectBriefLink(NodeId peer) -> Optional.of(new ForwardingInput.ExpectBriefLink(peer));
            case RoutingEffect.RefuseRelay it ->
                Optional.of(new ForwardingInput.RefuseRelay(it.request(), it.reason()));
            default -> Optional.empty();
        };
        input.ifPresent(this::tell);
        return input.isPresent();
    }
}
