package org.nonos.mesh.rendezvous;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;

/**
 * The client's way to onion services. Connections of one isolation token to one service form a queue: the first finds the way,
 * and the others follow it, a bounded number at a time.
 */
public final class ClientCore implements LayerCore<ClientInput, ClientEffect> {

    /** Connections that are being made; more are refused. */
    static final int MAX_CONNECTING = 4_096;

    /** Of one queue at a time: half of what a service answers at once. */
    static final int MAX_PARALLEL = IntroductionHandler.MAX_JOINING / 2;

    private static final int MAX_REMEMBERED = 256;

    private final RequestTable<ClientEffect> requests = new RequestTable<>(effect -> effect);
    private final Map<Destination, ConnectQueue> queues = new LinkedHashMap<>();
    private final Map<Destination, Approach> remembered = new BoundedMap<>(MAX_REMEMBERED);
    private final DirectoryView nodes;
    private final RandomGenerator random;
    private int connecting;

    /** A post-quantum address shares nothing with the plain one, whose way may lead to an impostor. */
    private record Destination(String isolation, ServiceAddress service) {}

    private record Waiting(ClientInput.Connect wanted, long untilMicros) {}

    /**
     * @param realmTag what all nodes of the realm share
     * @param random secret: keys are made from it
     */
    public ClientCore(NodeId self, byte[] realmTag, RandomGenerator random) {
        this.nodes = new DirectoryView(self, realmTag);
        this.random = random;
    }

    @Override
    public void step(ClientInput input, Clocks now, Effects<ClientEffect> out) {
        switch (input) {
            case StreamEvent event -> requests.take(event, now, out);
            case ClientInput.Connect wanted
            when connecting >= MAX_CONNECTING ->
                out.add(new ClientEffect.Concluded(
                        wanted.ask(),
                        new RequestFailure(
                                EndReason.RESOURCE_LIMIT,
                                "this node has reached its limit of simultaneous connection attempts")));
            case ClientInput.Connect wanted ->
                queues.computeIfAbsent(new Destination(wanted.isolation(), wanted.address()), ConnectQueue::new)
                        .add(wanted, now, out);
            case VerifiedRelays verified -> nodes.knowVerified(verified.nodes());
            case ReachableNodes(List<NodeId> others) -> nodes.know(others);
            case ClientInput.NonRelays(Set<NodeId> ids) -> nodes.knowNonRelays(ids);
            case ClientInput.SlowRelays(Map<NodeId, Double> factors) -> nodes.knowSlow(factors);
            case ClientInput.Tick() -> {
                requests.expire(now, out);
                List.copyOf(queues.values()).forEach(queue -> queue.tick(now, out));
            }
        }
    }

    @Override
    public long idleMillis(Clocks now) {
        return queues.isEmpty() ? RelayCore.IDLE_MILLIS : 0;
    }

    private final class ConnectQueue implements Connector.Listener {

        private final Destination destination;
        private final Queue<Waiting> waiting = new ArrayDeque<>();
        private final Set<Connector> active = new LinkedHashSet<>();
        private long movingUntilMicros = Long.MIN_VALUE;

        ConnectQueue(Destination destination) {
            this.destination = destination;
        }

        void add(ClientInput.Connect wanted, Clocks now, Effects<ClientEffect> out) {
            connecting++;
            waiting.add(new Waiting(wanted, now.steadyMicros() + 1_000 * wanted.patienceMillis()));
            advance(now, out);
        }

        void tick(Clocks now, Effects<ClientEffect> out) {
            expire(now, out);
            // While a backlog moves, delays come from load, and fallbacks would add to it.
            if (waiting.isEmpty() || now.steadyMicros() >= movingUntilMicros) {
                List.copyOf(active).forEach(connector -> connector.tick(now, out));
            }
        }

        private void expire(Clocks now, Effects<ClientEffect> out) {
            failWaiting(one -> now.steadyMicros() >= one.untilMicros(), RequestFailure.TIMEOUT, out);
        }

        private void failWaiting(Predicate<Waiting> which, RequestFailure failure, Effects<ClientEffect> out) {
            waiting.stream().filter(which).forEach(one -> answer(one.wanted(), failure, out));
            waiting.removeIf(which);
        }

        private void advance(Clocks now, Effects<ClientEffect> out) {
            Optional<Approach> known = Optional.ofNullable(remembered.get(destination))
                    .filter(it -> now.steadyMicros() < it.untilMicros());
            int limit = known.isPresent() ? MAX_PARALLEL : 1;
            while (active.size() < limit && !waiting.isEmpty()) {
                Waiting next = waiting.remove();
                Connector connector = new Connector(next.wanted(), next.untilMicros(), requests, nodes, random, this);
                active.add(connector);
                connector.begin(known, now, out);
            }
            if (active.isEmpty()) {
                queues.remove(destination);
            }
        }

        @Override
        public void worked(Approach approach) {
            remembered.put(destination, approach);
        }

        @Override
        public void doubted(Approach approach) {
            remembered.remove(destination, approach);
        }

        @Override
        public void concluded(Connector connector, ConnectResult result, Clocks now, Effects<ClientEffect> out) {
            active.remove(connector);
            if (result instanceof ConnectResult.Connected) {
                movingUntilMicros = now.steadyMicros() + 2 * RendezvousAttempt.POINT_MICROS;
            }
            answer(connector.wanted(), result, out);
            // Those that waited for this search would only repeat it.
            if (result instanceof RequestFailure failure && failure.reason() != EndReason.TIMEOUT && active.isEmpty()) {
                failWaiting(_ -> true, failure, out);
            }
            expire(now, out);
            advance(now, out);
        }

        private void answer(ClientInput.Connect wanted, ConnectResult result, Effects<ClientEffect> out) {
            connecting--;
            out.add(new ClientEffect.Concluded(wanted.ask(), result));
        }
    }
}
