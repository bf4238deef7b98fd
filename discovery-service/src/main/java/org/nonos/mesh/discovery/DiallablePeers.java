package org.nonos.mesh.discovery;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;

/** Keeps the {@link DiallablePeer}s across restarts. A full table evicts peers that are no longer remembered first, and named ones last. */
final class DiallablePeers {

    private final int maxPeers;
    private final RememberedPeers remembered;
    private final Map<NodeId, DiallablePeer> peers = new LinkedHashMap<>();

    DiallablePeers(int maxPeers, RememberedPeers remembered, List<DiallablePeer> kept) {
        this.maxPeers = maxPeers;
        this.remembered = remembered;
        kept.stream()
                .sorted(Comparator.comparing(peer -> peer.named().isEmpty()))
                .limit(maxPeers)
                .forEach(peer -> peers.put(peer.node(), peer));
    }

    Collection<NodeId> all() {
        return peers.keySet();
    }

    boolean contains(NodeId node) {
        return peers.containsKey(node);
    }

    /** Returns the endpoints with host names that the operator has given for the node. */
    List<String> named(NodeId node) {
        DiallablePeer peer = peers.get(node);
        return peer == null ? List.of() : peer.named();
    }

    /** Returns whether the operator has given this endpoint for any node. The members of a cluster can share one name. */
    boolean isNamed(String endpoint) {
        return peers.values().stream().anyMatch(peer -> peer.named().contains(endpoint));
    }

    /** A new invitation replaces the host names of the node's last one. */
    void invited(NodeId node, List<Endpoint> endpoints, Effects<DiscoveryEffect> out) {
        keep(
                new DiallablePeer(
                        node,
                        endpoints.stream()
                                .filter(it -> !it.fromSource() && !RollLine.isAddress(it))
                                .map(Endpoint::text)
                                .toList()),
                out);
    }

    void dialled(NodeId node, Effects<DiscoveryEffect> out) {
        keep(new DiallablePeer(node, named(node)), out);
    }

    private void keep(DiallablePeer peer, Effects<DiscoveryEffect> out) {
        if (peer.equals(peers.get(peer.node()))) {
            return;
        }
        if (!contains(peer.node()) && peers.size() >= maxPeers) {
            peers.values().stream()
                    .min(Comparator.comparing((DiallablePeer it) -> !it.named().isEmpty())
                            .thenComparing(it -> remembered.contains(it.node())))
                    .ifPresent(evicted -> drop(evicted.node(), out));
        }
        peers.put(peer.node(), peer);
        out.add(new DiscoveryEffect.Persist(
                Write.put(DiallablePeer.TABLE, peer.node().toArray(), peer.encode())));
    }

    private void drop(NodeId node, Effects<DiscoveryEffect> out) {
        peers.remove(node);
        out.add(new DiscoveryEffect.Persist(Write.delete(DiallablePeer.TABLE, node.toArray())));
    }
}
