package org.nonos.mesh.discovery;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;

/** The links with peers at public addresses: only those can show a NAT, and help through one. */
final class PublicLinks {

    /** @param seenPort from which the peer sees this node dial; 0 where it has not said */
    record Link(String endpoint, long rttMicros, String seenHost, int seenPort) {}

    /** Where a peer sees this node. */
    record Sighting(NodeId by, String endpoint) {}

    private final Map<NodeId, Link> links = new LinkedHashMap<>();

    void take(DiscoveryInput input, Effects<DiscoveryEffect> out) {
        switch (input) {
            case DiscoveryInput.LinkUp it
            when Endpoint.isPublic(it.remoteAddress()) -> {
                links.put(it.peer(), new Link(it.remoteAddress(), 0, "", 0));
                if (it.inbound()) {
                    int port = Endpoint.parse(it.remoteAddress())
                            .asOptional()
                            .orElseThrow()
                            .port();
                    out.add(new DiscoveryEffect.SendFrame(List.of(it.peer()), new PunchMessage.SeenPort(port)));
                }
            }
            case DiscoveryInput.LinkRtt(NodeId peer, long micros) ->
                links.computeIfPresent(
                        peer, (_, link) -> new Link(link.endpoint(), micros, link.seenHost(), link.seenPort()));
            case DiscoveryInput.LinkDown it -> links.remove(it.peer());
            case DiscoveryInput.Attached _, DiscoveryInput.Detached _ -> links.clear();
            default -> {
                // No matter of links.
            }
        }
    }

    void seen(NodeId by, int port) {
        links.computeIfPresent(by, (_, link) -> new Link(link.endpoint(), link.rttMicros(), link.seenHost(), port));
    }

    void seen(NodeId by, String host) {
        links.computeIfPresent(
                by,
                (_, link) -> new Link(
                        link.endpoint(),
                        link.rttMicros(),
                        host.contains(":") ? "[" + host + "]" : host,
                        link.seenPort()));
    }

    /** From where most of the peers that this node has dialled see it come, and one of those. */
    Optional<Sighting> usualSighting() {
        List<Sighting> sightings = links.entrySet().stream()
                .filter(it -> it.getValue().seenPort() != 0)
                .map(it -> new Sighting(
                        it.getKey(),
                        it.getValue().seenHost() + ":" + it.getValue().seenPort()))
                .filter(it -> Endpoint.isPublic(it.endpoint()))
                .toList();
        List<String> seen = sightings.stream().map(Sighting::endpoint).toList();
        return portsVary()
                ? Optional.empty()
                : sightings.stream().max(Comparator.comparingInt(it -> Collections.frequency(seen, it.endpoint())));
    }

    Optional<Link> with(NodeId peer) {
        return Optional.ofNullable(links.get(peer));
    }

    Set<NodeId> peers() {
        return links.keySet();
    }

    /** Several peers see this node, and no two from the same port: its router takes a new one for each destination. */
    boolean portsVary() {
        List<Integer> ports = links.values().stream()
                .map(Link::seenPort)
                .filter(port -> port != 0)
                .toList();
        return ports.size() >= 2 && Set.copyOf(ports).size() == ports.size();
    }
}
