package org.nonos.mesh.gateway.service.expose;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.gateway.service.socks.SocksServer;
import org.nonos.mesh.gateway.service.stream.BondedStreams;
import org.nonos.mesh.gateway.service.stream.LegSource;
import org.nonos.mesh.gateway.service.stream.StreamEnd;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.OnionAddress;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.ServiceGreeting;

/** From a name that ends in ".mesh" to a connected stream. */
public final class MeshReach implements SocksServer.Reach {

    /** Long enough for a browser to ask for the rest of a page, and short enough that the path and the program rarely die meanwhile. */
    private static final long OPTIMISTIC_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_TARGETS = 1_024;

    private final SharedCircuits circuits;
    private final OnionServices hidden;
    private final BondedStreams streams;
    private final ExposeHandler own;
    private final BooleanSupplier relaysMayVanish;
    private final PreferredPaths preferred = new PreferredPaths();
    private final Map<Target, Long> connectedAtNanos = Collections.synchronizedMap(new BoundedMap<>(MAX_TARGETS));

    private record Target(Bytes32 service, int port, String isolation) {}

    /**
     * @param own has the services at this node's own address
     * @param relaysMayVanish is true while a closed mesh changes its key. No request is then sent before its connection can survive its circuit.
     */
    public MeshReach(
            SharedCircuits circuits,
            OnionServices hidden,
            BondedStreams streams,
            ExposeHandler own,
            BooleanSupplier relaysMayVanish) {
        this.relaysMayVanish = relaysMayVanish;
        this.own = own;
        this.circuits = circuits;
        this.hidden = hidden;
        this.streams = streams;
    }

    @Override
    public StreamEnd connect(String host, int port, String isolation, long deadlineNanos) throws StreamFailure {
        try {
            return open(host, port, isolation, deadlineNanos);
        } catch (StreamFailure e) {
            if (!relaysMayVanish.getAsBoolean()
                    || e.reason() == EndReason.NO_SERVICE
                    || System.nanoTime() - deadlineNanos >= 0) {
                throw e;
            }
            // The program has sent nothing yet, so a second attempt repeats no request.
            return open(host, port, isolation, deadlineNanos);
        }
    }

    private StreamEnd open(String host, int port, String isolation, long deadlineNanos) throws StreamFailure {
        if (OnionAddress.parse(host) instanceof Decoded.Ok<OnionAddress>(OnionAddress address)) {
            return streams.open(
                    address.nodeId().equals(hidden.self())
                            ? new ToSelf(port)
                            : new ToNode(address.nodeId(), port, isolation),
                    deadlineNanos);
        }
        if (ServiceAddress.parse(host) instanceof Decoded.Ok<ServiceAddress>(ServiceAddress address)) {
            return streams.open(new ToHidden(address, port, isolation), deadlineNanos);
        }
        throw new StreamFailure(EndReason.FAILED, "the name is not an onion address of this mesh");
    }

    /** Legs stay within this process, so a node reaches its own public address without any peer. */
    private final class ToSelf implements LegSource {
        private final int port;

        ToSelf(int port) {
            this.port = port;
        }

        @Override
        public ByteStream first(long deadlineNanos) throws StreamFailure {
            return open(ServiceGreeting.nodeService(port));
        }

        @Override
        public ByteStream further(int legIndex, Set<NodeId> avoid, long deadlineNanos) throws StreamFailure {
            return open(ServiceGreeting.nodeServiceLeg(port));
        }

        private ByteStream open(String service) throws StreamFailure {
            Consumer<ByteStream> server = own.findAtNode(service)
                    .orElseThrow(
                            () -> new StreamFailure(EndReason.NO_SERVICE, "this node exposes nothing on that port"));
            LoopStream[] ends = LoopStream.pair();
            CoreStream.THREADS.execute(() -> server.accept(ends[1]));
            return ends[0];
        }
    }

    /** Legs are circuits whose last hop is the node. */
    private final class ToNode implements LegSource {
        private final NodeId node;
        private final int port;
        private final PreferredPaths.Order paths;

        ToNode(NodeId node, int port, String isolation) {
            this.node = node;
            this.port = port;
            this.paths = preferred.of(node.key(), isolation);
        }

        @Override
        public void prefer(int legIndex) {
            paths.prefer(legIndex);
        }

        @Override
        public ByteStream first(long deadlineNanos) throws StreamFailure {
            return circuits.openNamed(
                    node, ServiceGreeting.nodeService(port), paths.isolation(0), Set.of(), deadlineNanos);
        }

        @Override
        public ByteStream further(int legIndex, Set<NodeId> avoid, long deadlineNanos) throws StreamFailure {
            return circuits.openNamed(
                    node, ServiceGreeting.nodeServiceLeg(port), paths.isolation(legIndex), avoid, deadlineNanos);
        }
    }

    /** Each leg is a rendezvous of its own; those of different indexes are at different nodes, where there are some. */
    private final class ToHidden implements LegSource {
        private final ServiceAddress address;
        private final int port;
        private final String isolation;
        private final PreferredPaths.Order paths;

        ToHidden(ServiceAddress address, int port, String isolation) {
            this.address = address;
            this.port = port;
            this.isolation = isolation;
            this.paths = preferred.of(address.key(), isolation);
        }

        @Override
        public void prefer(int legIndex) {
            paths.prefer(legIndex);
        }

        @Override
        public ByteStream first(long deadlineNanos) throws StreamFailure {
            return hidden.connect(address, port, paths.isolation(0), Set.of(), deadlineNanos);
        }

        @Override
        public Optional<ByteStream> optimisticFirst() {
            return Optional.ofNullable(connectedAtNanos.get(target()))
                    .filter(atNanos ->
                            System.nanoTime() - atNanos < OPTIMISTIC_NANOS && !relaysMayVanish.getAsBoolean())
                    .flatMap(_ -> hidden.connectOptimistically(address, port, paths.isolation(0)));
        }

        @Override
        public void greeted(boolean connected) {
            connectedAtNanos.remove(target());
            if (connected) {
                connectedAtNanos.put(target(), System.nanoTime());
            }
        }

        private Target target() {
            return new Target(address.key(), port, isolation);
        }

        @Override
        public ByteStream further(int legIndex, Set<NodeId> avoid, long deadlineNanos) throws StreamFailure {
            return hidden.connect(address, ServiceGreeting.JOIN_PORT, paths.isolation(legIndex), avoid, deadlineNanos);
        }
    }
}
