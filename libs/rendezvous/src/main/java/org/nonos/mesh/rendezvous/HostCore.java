package org.nonos.mesh.rendezvous;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;

/** Hosts this node's onion services. Whoever exposes them bounds their number. */
public final class HostCore implements LayerCore<HostInput, HostEffect> {

    private final RequestTable<HostEffect> requests = new RequestTable<>(effect -> effect);
    private final Map<String, HostedService> services = new LinkedHashMap<>();
    private final DirectoryView nodes;
    private final RandomGenerator random;
    private long lastCircuit;

    /**
     * @param realmTag what all nodes of the realm share
     * @param random secret: keys are made from it
     */
    public HostCore(NodeId self, byte[] realmTag, RandomGenerator random) {
        this.nodes = new DirectoryView(self, realmTag);
        this.random = random;
    }

    @Override
    public void step(HostInput input, Clocks now, Effects<HostEffect> out) {
        switch (input) {
            case StreamEvent event -> requests.take(event, now, out);
            case HostInput.Expose(ExposedService service, IdentityKey key, boolean multiplexing) -> {
                withdraw(service.id(), out);
                services.put(
                        service.id(),
                        new HostedService(
                                service,
                                key,
                                multiplexing,
                                requests,
                                nodes,
                                node -> newCircuitTo(node, service),
                                random,
                                now));
            }
            case HostInput.Withdraw(String id) -> withdraw(id, out);
            case HostInput.Draining(long stream) ->
                services.values().forEach(service -> service.draining(stream, now, out));
            case VerifiedRelays verified -> nodes.knowVerified(verified.nodes());
            case ReachableNodes(List<NodeId> others) -> {
                nodes.know(others);
                services.values().forEach(service -> service.beginRound(now, out));
            }
            case HostInput.Tick() -> {
                requests.expire(now, out);
                services.values().forEach(service -> service.tick(now, out));
            }
        }
        services.values().forEach(service -> service.tellReachability(out));
    }

    /** No two streams to introduction points share a circuit. */
    private StreamRoute newCircuitTo(NodeId node, ExposedService service) {
        return new StreamRoute(node, "host/" + ++lastCircuit, service);
    }

    private void withdraw(String id, Effects<HostEffect> out) {
        HostedService gone = services.remove(id);
        if (gone != null) {
            gone.close(out);
        }
    }

    @Override
    public long idleMillis(Clocks now) {
        return services.isEmpty() ? RelayCore.IDLE_MILLIS : 0;
    }
}
