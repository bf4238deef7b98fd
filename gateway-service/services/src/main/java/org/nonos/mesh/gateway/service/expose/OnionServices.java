package org.nonos.mesh.gateway.service.expose;

import io.netty.channel.EventLoop;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.gateway.service.stream.BondedStreams;
import org.nonos.mesh.gateway.stream.ServiceLimits;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.RoutingClient;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.onionservice.ClientKey;
import org.nonos.mesh.rendezvous.ClientCore;
import org.nonos.mesh.rendezvous.ClientInput;
import org.nonos.mesh.rendezvous.ExposedService;
import org.nonos.mesh.rendezvous.HostCore;
import org.nonos.mesh.rendezvous.HostInput;
import org.nonos.mesh.rendezvous.ReachableNodes;
import org.nonos.mesh.rendezvous.RelayCore;
import org.nonos.mesh.rendezvous.RelayInput;
import org.nonos.mesh.rendezvous.ServiceKeys;
import org.nonos.mesh.rendezvous.VerifiedRelays;

/** Services that hide where they are: those of this node, the way to others', and what this node does for all. */
public final class OnionServices implements AutoCloseable {

    /** The port of every service that a feature hosts. */
    public static final int FEATURE_PORT = 1;

    private final IdentityKey identity;
    private final RelayService relay;
    private final MeshNodes nodes;
    private final Watch<?> storers;
    private final HostService host;
    private final ClientService client;
    private final LocalTarget targets;
    private final IdleRendezvous idleHosted;
    private final IdleRendezvous idleVisited;
    private final RendezvousPool pool;

    /**
     * @param realmTag what all nodes of the realm share
     * @param loop carries the bytes of connections to local services
     */
    public OnionServices(
            IdentityKey identity,
            byte[] realmTag,
            SharedCircuits circuits,
            BondedStreams streams,
            EventLoop loop,
            LocalChannels channels,
            ServiceLimits limits,
            CoreRunner runner,
            TargetDialer targetDialer,
            SecureRandom random) {
        this.identity = identity;
        this.idleHosted = new IdleRendezvous(circuits.limits());
        this.idleVisited = new IdleRendezvous(circuits.limits());
        this.pool = new RendezvousPool(idleVisited);
        this.relay = new RelayService(
                new RelayCore(
                        identity.nodeId(),
                        realmTag,
                        new RelayCore.Limits(
                                limits.maxDescriptors(), limits.maxIntroductions(), limits.maxRendezvous()),
                        random),
                runner);
        StreamDialer dialer = new StreamDialer(circuits, relay::accept);
        this.targets = new LocalTarget(limits.maxServiceConnections(), streams, loop, targetDialer);
        this.host = new HostService(
                new HostCore(identity.nodeId(), realmTag, random),
                runner,
                dialer,
                targets,
                idleHosted,
                2 * limits.maxServiceConnections());
        this.client = new ClientService(new ClientCore(identity.nodeId(), realmTag, random), runner, dialer);
        this.nodes =
                new MeshNodes(identity.nodeId(), channels, others -> tellAll(new ReachableNodes(others)), client::tell);
        this.storers = new RoutingClient(channels).storers(now -> tellAll(new VerifiedRelays(now.verified())));
        storers.start();
    }

    private <I extends RelayInput & HostInput & ClientInput> void tellAll(I input) {
        relay.tell(input);
        host.tell(input);
        client.tell(input);
    }

    // This node's own

    /** A service at the node's own address needs none of this. */
    void host(ExposedService service) {
        if (!service.atNode()) {
            host.expose(service, ServiceKeys.ofService(identity, service), Optional.empty());
        }
    }

    /** Hosts a service of a feature until {@link #remove}. The handler gets each rendezvous as a plain stream, on a virtual thread. */
    public void host(String id, Consumer<ByteStream> handler) {
        host.expose(inProcess(id), ServiceKeys.ofService(identity, inProcess(id)), Optional.of(handler));
        nodes.refreshNow();
    }

    /** Of a feature's service, whether or not it is hosted. */
    public ServiceAddress addressOf(String id) {
        return ServiceKeys.address(ServiceKeys.ofService(identity, inProcess(id)));
    }

    /** Whether a feature's service has published its introduction points. */
    public boolean isReachable(String id) {
        ExposeHandler.View view = view(inProcess(id));
        return view.introductionPoints() > 0 && view.directories() > 0;
    }

    private static ExposedService inProcess(String id) {
        return new ExposedService(id, false, FEATURE_PORT, /* targetPort= */ 0, List.of());
    }

    /** Connections that exist go on. */
    public void remove(String id) {
        host.withdraw(id);
    }

    ExposeHandler.View view(ExposedService service) {
        return host.view(service);
    }

    /** Every few seconds, so that hosted services hear of nodes that come and go. Returns at once. */
    public void maintain() {
        idleHosted.sweep();
        idleVisited.sweep();
        if (host.hostsAny()) {
            nodes.refresh();
        }
    }

    public boolean needsIntroductionPoints() {
        return host.needsIntroductionPoints();
    }

    NodeId self() {
        return identity.nodeId();
    }

    LocalTarget targets() {
        return targets;
    }

    // Others'

    /** Blocks until the service has answered, over a standing rendezvous or a new one. */
    public ByteStream connect(ServiceAddress address, int port, String isolation, Set<NodeId> avoid, long deadlineNanos)
            throws StreamFailure {
        return pool.connect(new RendezvousPool.Key(address, isolation), port, deadlineNanos, () -> {
            nodes.update();
            return client.connect(address, clientKey(address), port, isolation, avoid, deadlineNanos);
        });
    }

    Optional<ByteStream> connectOptimistically(ServiceAddress address, int port, String isolation) {
        return pool.connectOptimistically(new RendezvousPool.Key(address, isolation), port);
    }

    /** By which this node shows itself to that service alone. */
    public ClientKey clientKey(ServiceAddress address) {
        return ServiceKeys.ofClient(identity, address);
    }

    // For all

    /** One stream of someone who asks this node for something. */
    void serve(ByteStream stream) {
        nodes.refresh();
        relay.accept(stream);
    }

    boolean hasRefusedDescriptors() {
        return relay.hasRefusedDescriptors();
    }

    public int descriptorsKept() {
        return relay.figures().descriptors();
    }

    public int servicesIntroduced() {
        return relay.figures().introductions();
    }

    public int rendezvous() {
        return relay.figures().rendezvous();
    }

    @Override
    public void close() {
        storers.stop();
        host.close();
        client.close();
        relay.close();
    }
}
