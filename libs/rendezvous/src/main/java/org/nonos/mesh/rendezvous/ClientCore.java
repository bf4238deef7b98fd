package org.nonos.mesh.rendezvous;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.handshake.Envelope;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.DescriptorContent;
import org.nonos.mesh.protocol.onionservice.IntroductionPoint;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * The client's way to onion services: what led to the service a moment ago, or else a search for its descriptor; then a
 * rendezvous.
 */
public final class ClientCore implements LayerCore<ClientInput, ClientEffect> {

    /** Connections that are being made; more are refused. */
    static final int MAX_CONNECTING = 4_096;

    private static final int MAX_REMEMBERED = 256;
    private static final long REMEMBERED_MICROS = 5 * 60_000_000L;

    private final RequestTable<ClientEffect> requests = new RequestTable<>(effect -> effect);
    private final Set<Connecting> connecting = new LinkedHashSet<>();
    private final Map<Destination, Approach> remembered = new BoundedMap<>(MAX_REMEMBERED);
    private final DirectoryView nodes;
    private final RandomGenerator random;

    private record Destination(String isolation, Bytes32 service) {}

    private record Approach(List<IntroductionPoint> points, NodeId rendezvousPoint, long untilMicros) {}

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
            when connecting.size() >= MAX_CONNECTING ->
                out.add(new ClientEffect.Concluded(
                        wanted.ask(),
                        new RequestFailure(
                                EndReason.RESOURCE_LIMIT, "this node is making as many connections as it may")));
            case ClientInput.Connect wanted -> new Connecting(wanted, now).begin(now, out);
            case ReachableNodes(List<NodeId> others) -> nodes.know(others);
            case ClientInput.Tick() -> {
                requests.expire(now, out);
                connecting.forEach(one -> one.search.tick(now, out));
            }
        }
    }

    @Override
    public long idleMillis(Clocks now) {
        return connecting.isEmpty() ? RelayCore.IDLE_MILLIS : 0;
    }

    /** Not one that introduces, while there are others. */
    private NodeId rendezvousPoint(List<IntroductionPoint> points) {
        List<NodeId> free = nodes.all();
        free.removeAll(points.stream().map(IntroductionPoint::node).toList());
        List<NodeId> from = free.isEmpty() ? nodes.all() : free;
        return from.get(random.nextInt(from.size()));
    }

    private final class Connecting {
        private final ClientInput.Connect wanted;
        private final Destination destination;
        private final long untilMicros;
        private final DescriptorSearch search;

        Connecting(ClientInput.Connect wanted, Clocks now) {
            this.wanted = wanted;
            this.destination =
                    new Destination(wanted.isolation(), wanted.address().key());
            this.untilMicros = now.steadyMicros() + 1_000 * wanted.patienceMillis();
            this.search =
                    new DescriptorSearch(wanted, untilMicros, requests, nodes, random, this::found, this::conclude);
        }

        void begin(Clocks now, Effects<ClientEffect> out) {
            connecting.add(this);
            Approach known = remembered.get(destination);
            if (known == null || now.steadyMicros() >= known.untilMicros()) {
                search.begin(now, out);
            } else {
                attempt(known, this::lookAgain, now, out);
            }
        }

        /** The service may have moved to other introduction points. */
        private void lookAgain(RequestFailure failure, Clocks now, Effects<ClientEffect> out) {
            remembered.remove(destination);
            if (now.steadyMicros() < untilMicros) {
                search.begin(now, out);
            } else {
                conclude(failure, now, out);
            }
        }

        private void found(DescriptorContent content, Clocks now, Effects<ClientEffect> out) {
            List<IntroductionPoint> points = content.points();
            if (content.handshake() != Envelope.HYBRID || points.isEmpty()) {
                search.ledNowhere(RequestFailure.of("the service speaks no handshake that this node knows"), now, out);
            } else {
                Approach fresh = new Approach(points, rendezvousPoint(points), now.steadyMicros() + REMEMBERED_MICROS);
                attempt(fresh, search::ledNowhere, now, out);
            }
        }

        private void attempt(
                Approach approach,
                Continuation<RequestFailure, ClientEffect> failed,
                Clocks now,
                Effects<ClientEffect> out) {
            Continuation<ConnectResult, ClientEffect> done = (result, then, effects) -> {
                if (result instanceof RequestFailure failure) {
                    failed.resume(failure, then, effects);
                } else {
                    remembered.put(destination, approach);
                    conclude(result, then, effects);
                }
            };
            new RendezvousAttempt(wanted, untilMicros, approach.points(), requests, random, done)
                    .begin(approach.rendezvousPoint(), now, out);
        }

        private void conclude(ConnectResult result, Clocks now, Effects<ClientEffect> out) {
            connecting.remove(this);
            out.add(new ClientEffect.Concluded(wanted.ask(), result));
        }
    }
}
