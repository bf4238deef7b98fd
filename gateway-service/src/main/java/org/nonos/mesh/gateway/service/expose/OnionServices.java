package org.nonos.mesh.gateway.service.expose;

import io.netty.channel.EventLoop;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.ServiceLimits;
import org.nonos.mesh.gateway.service.expose.ServiceHost.HostParts;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.gateway.service.stream.BondedStreams;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.onionservice.ClientKey;
import org.nonos.mesh.protocol.onionservice.ServiceDescriptor;
import org.nonos.mesh.rendezvous.ExposedService;
import org.nonos.mesh.rendezvous.RelayCore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Services that hide where they are: those of this node, the way to others', and what this node does for all. */
public final class OnionServices implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OnionServices.class);
    private static final long OWN_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final IdentityKey identity;
    private final RelayService relay;
    private final MeshNodes nodes;
    private final ServiceCalls calls;
    private final ServiceClient client;
    private final HostParts parts;
    private final Map<String, Hosted> hosts = new ConcurrentHashMap<>();

    /** @param busy whether it is being maintained just now */
    private record Hosted(ServiceHost host, AtomicBoolean busy) {}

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
            SecureRandom random) {
        this.identity = identity;
        this.relay = new RelayService(
                new RelayCore(
                        identity.nodeId(),
                        realmTag,
                        new RelayCore.Limits(
                                limits.maxDescriptors(), limits.maxIntroductions(), limits.maxRendezvous()),
                        random),
                runner);
        this.nodes = new MeshNodes(identity.nodeId(), channels, relay::know);
        this.calls = new ServiceCalls(identity.nodeId(), circuits, relay::accept);
        LongSupplier clock = runner.clock();
        ServiceHandshake handshake = new ServiceHandshake(random);
        DescriptorSearch search = new DescriptorSearch(
                calls::fetch,
                identity.nodeId(),
                nodes::all,
                this::kept,
                realmTag,
                clock,
                random,
                DescriptorSearch.PATIENCE_MILLIS);
        this.client = new ServiceClient(calls, nodes, search, handshake, identity, clock, random);
        this.parts = new HostParts(
                calls,
                nodes,
                handshake,
                new LocalTarget(limits.maxServiceConnections(), streams, loop),
                realmTag,
                clock,
                random);
    }

    // This node's own

    /** A service at the node's own address needs none of this. */
    void host(ExposedService service) {
        if (!service.atNode()) {
            byte[] secret = identity.deriveSecret("onion-service/" + service.id());
            hosts.put(service.id(), new Hosted(new ServiceHost(service, secret, parts), new AtomicBoolean()));
        }
    }

    void remove(String id) {
        Hosted gone = hosts.remove(id);
        if (gone != null) {
            gone.host().close();
        }
    }

    ExposeHandler.View view(ExposedService service) {
        Hosted hosted = hosts.get(service.id());
        return hosted == null
                ? new ExposeHandler.View(service, "", 0, 0)
                : new ExposeHandler.View(
                        service,
                        hosted.host().address().text(),
                        hosted.host().livePoints(),
                        hosted.host().keepers());
    }

    /** Every few seconds. Returns at once: what takes long runs on threads of its own. */
    public void maintain() {
        for (Hosted hosted : hosts.values()) {
            if (hosted.busy().compareAndSet(false, true)) {
                Thread.ofVirtual().name("mesh-gateway-host").start(() -> maintain(hosted));
            }
        }
    }

    private static void maintain(Hosted hosted) {
        try {
            hosted.host().maintain();
        } catch (RuntimeException e) {
            LOG.error("an exposed service could not be maintained", e);
        } finally {
            hosted.busy().set(false);
        }
    }

    public boolean needsIntroductionPoints() {
        return hosts.values().stream().anyMatch(hosted -> hosted.host().livePoints() < ServiceHost.POINTS);
    }

    NodeId self() {
        return identity.nodeId();
    }

    LocalTarget targets() {
        return parts.targets();
    }

    // Others'

    ByteStream connect(ServiceAddress address, int port, String isolation, Set<NodeId> avoid, long deadlineNanos)
            throws StreamFailure {
        return client.connect(address, port, isolation, avoid, deadlineNanos);
    }

    /** By which this node shows itself to that service alone. */
    public ClientKey clientKey(ServiceAddress address) {
        return client.keyFor(address);
    }

    // For all

    /** One stream of someone who asks this node for something. */
    void serve(ByteStream stream) {
        nodes.refresh();
        relay.accept(stream);
    }

    /** What this node keeps itself. */
    private Optional<ServiceDescriptor> kept(NodeId blindedKey) {
        try {
            return calls.fetch(identity.nodeId(), blindedKey, "", System.nanoTime() + OWN_NANOS);
        } catch (StreamFailure e) {
            return Optional.empty();
        }
    }

    public int descriptorsKept() {
        return relay.figures().descriptors();
    }

    public int servicesIntroduced() {
        return relay.figures().introductions();
    }

    public int meetings() {
        return relay.figures().rendezvous();
    }

    @Override
    public void close() {
        hosts.values().forEach(hosted -> hosted.host().close());
        relay.close();
    }
}
