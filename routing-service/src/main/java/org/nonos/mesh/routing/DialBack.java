package org.nonos.mesh.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Subnet;

/**
 * Lets a node that nobody dials find out whether it can be dialled. It names only a port: the peer checks the host that their link
 * comes from.
 */
final class DialBack {
    private static final long MAX_PAUSE_MILLIS = 3_600_000;
    private static final Backoff PAUSES = new Backoff(60_000, MAX_PAUSE_MILLIS);
    private static final int MAX_ASKING = 256;

    private final Nodes nodes;
    private final RollLinePublisher publisher;
    private final RandomGenerator random;
    private final TokenBuckets<Optional<Subnet>> checks = new TokenBuckets<>(1.0 / 600, 4, MAX_ASKING);
    private final Map<NodeId, Endpoint> checking = new NewestMap<>(MAX_ASKING);
    private Optional<Integer> port = Optional.empty();
    private @Nullable NodeId asked;
    private long pauseMillis = PAUSES.firstMillis();
    private long askAtMillis = Long.MIN_VALUE;

    DialBack(Nodes nodes, RollLinePublisher publisher, RandomGenerator random) {
        this.nodes = nodes;
        this.publisher = publisher;
        this.random = random;
    }

    /** @param endpoints of this node's record, the best first */
    void listensAt(List<Endpoint> endpoints) {
        port = endpoints.stream().findFirst().map(Endpoint::port);
    }

    void tick(long steadyMillis, Effects<RoutingEffect> out) {
        if (port.isEmpty() || publisher.isReached(steadyMillis) || steadyMillis < askAtMillis) {
            return;
        }
        List<Relay> peers = nodes.linked().stream()
                .filter(peer -> peer.isVerified() && peer.publicLinkAddress().isPresent())
                .toList();
        if (!peers.isEmpty()) {
            asked = peers.get(random.nextInt(peers.size())).id();
            askAtMillis = steadyMillis + pauseMillis;
            pauseMillis = PAUSES.after(pauseMillis);
            out.add(new RoutingEffect.Send(asked, new RollMessage.AskDialBack(port.get())));
        }
    }

    void askedBy(Relay peer, int peerPort, long steadyMillis, Effects<RoutingEffect> out) {
        peer.publicLinkAddress()
                .filter(_ -> checks.take(peer.subnet(), steadyMillis))
                .ifPresent(source -> {
                    Endpoint endpoint = new Endpoint(source.host(), peerPort);
                    checking.put(peer.id(), endpoint);
                    out.add(new RoutingEffect.CheckAddress(peer.id(), endpoint));
                });
    }

    void checked(RoutingInput.AddressChecked result, Effects<RoutingEffect> out) {
        if (checking.remove(result.node(), result.endpoint()) && result.proven()) {
            out.add(new RoutingEffect.Send(result.node(), new RollMessage.DialledBack(result.endpoint())));
        }
    }

    void toldBy(Relay peer, Endpoint endpoint, long steadyMillis) {
        if (peer.id().equals(asked)
                && port.equals(Optional.of(endpoint.port()))
                && endpoint.publicNetwork().isPresent()) {
            asked = null;
            publisher.dialledBack(endpoint, steadyMillis + 3 * MAX_PAUSE_MILLIS);
        }
    }
}
