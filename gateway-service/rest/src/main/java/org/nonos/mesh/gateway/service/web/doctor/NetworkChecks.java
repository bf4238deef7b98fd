package org.nonos.mesh.gateway.service.web.doctor;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.gateway.link.ClockVote;
import org.nonos.mesh.gateway.portmap.Mapping;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.network.ClockService;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.text.Plurals;

/** What the gateway sees of its place in the network, in words. */
final class NetworkChecks {

    static final String MTU_REMEDY =
            "Lower the MTU of the interface or container network to that of the tunnel on the path, or set net.ipv4.tcp_mtu_probing=1 on both machines.";

    private static final int MAX_NAMES = 8;

    private NetworkChecks() {}

    /** @param lost has the names of the nodes whose last dial has lost its large packets */
    static Optional<CheckJson> largePackets(List<String> lost) {
        return Optional.of(new CheckJson(
                        "packets",
                        "These nodes accept connections, so no firewall is in the way, but the path to them drops large packets: "
                                + lost.stream().limit(MAX_NAMES).collect(Collectors.joining(", ")) + ".",
                        MTU_REMEDY))
                .filter(_ -> !lost.isEmpty());
    }

    static CheckJson links(Links links) {
        List<Link> all = links.all();
        if (all.isEmpty()) {
            return links.endpoints().isEmpty()
                    ? new CheckJson(
                            "links",
                            "This machine is not connected to any network.",
                            "Connect it to a network. The node notices that automatically.")
                    : new CheckJson(
                            "links",
                            "No peer is connected.",
                            "Accept an invitation with mesh join, or start another node on this network.");
        }
        long punched = all.stream().filter(Link::punched).count();
        long accepted = accepted(links).count();
        return new CheckJson(
                "links",
                (all.size() - punched - accepted) + " dialled from here, " + accepted + " dialled by peers, " + punched
                        + " made through two routers.",
                "");
    }

    private static Stream<String> accepted(Links links) {
        return links.all().stream()
                .filter(link -> link.inbound() && !link.punched())
                .map(Link::remoteAddress);
    }

    /** Only a peer's dial proves it. */
    static CheckJson reach(Links links, boolean ipv6) {
        String topic = ipv6 ? "IPv6" : "IPv4";
        Predicate<String> ofFamily =
                endpoint -> endpoint.startsWith("[") == ipv6 && !OverlayEndpoint.isReserved(endpoint);
        List<String> own = links.endpoints().stream().filter(ofFamily).toList();
        if (accepted(links).filter(ofFamily).anyMatch(Endpoint::isPublic)) {
            return new CheckJson(topic, "Reachable from the internet: a peer has connected from outside.", "");
        }
        if (own.isEmpty()) {
            return new CheckJson(topic, "This node has no such address.", "");
        }
        return own.stream()
                .filter(text -> Endpoint.parse(text)
                        .asOptional()
                        .filter(Endpoint::isLocal)
                        .isEmpty())
                .findFirst()
                .map(endpoint -> new CheckJson(
                        topic,
                        "The node listens on " + endpoint + ", but no peer has connected from the internet.",
                        "If this continues, open TCP port "
                                + Endpoint.parse(endpoint)
                                        .asOptional()
                                        .map(Endpoint::port)
                                        .orElse(links.port()) + " in the firewall."))
                .orElse(
                        new CheckJson(
                                topic,
                                "The node listens only within its own network, on " + String.join(", ", own) + ".",
                                "The node works without that. To accept connections from outside, it needs a public"
                                        + " address or a port forwarded by the router. In a container, name the public address and port in mesh.gateway.advertised-endpoints (Compose: MESH_ADVERTISED; chart: externalLinks.endpoints)."));
    }

    static CheckJson router(Mapping mapping, boolean awaitsInvitation, int port) {
        String byHand = "forward TCP port " + port + " manually and set mesh.gateway.advertised-endpoints.";
        return switch (mapping) {
            case Mapping.Mapped it ->
                new CheckJson(
                        "router",
                        "The router forwards " + it.outside() + " to this node, using " + it.protocol() + ".",
                        "");
            case Mapping.Refused it ->
                new CheckJson(
                        "router",
                        "The router refuses to forward a port (" + it.protocol() + " code " + it.code() + ").",
                        "Allow this machine to open ports in the router's settings, or " + byHand);
            case Mapping.NotOutermost _ ->
                new CheckJson(
                        "router",
                        "The router has no public address, because it is behind another router or the provider's NAT.",
                        "Use IPv6, or ask the provider for a public address.");
            case Mapping.Silent _ ->
                new CheckJson(
                        "router",
                        "The router does not answer PCP, NAT-PMP or UPnP requests.",
                        "Enable one of them in the router's settings, or " + byHand);
            case Mapping.NotAsked _
            when awaitsInvitation ->
                new CheckJson(
                        "router",
                        "The node will ask the router to forward a port when it first issues an invitation or a ticket.",
                        "");
            case Mapping.NotAsked _ ->
                new CheckJson("router", "The node has not asked a router to forward a port.", "");
        };
    }

    static CheckJson clock(ClockService clock, Links links) {
        List<ClockVote> votes = links.clockVotes();
        long agreeing = votes.stream()
                .filter(vote -> Math.abs(vote.machineAheadMillis()) < ClockVote.AGREE_MILLIS)
                .count();
        return clock.trouble()
                .map(it -> new CheckJson("clock", it.sentence(), it.remedy()))
                .orElse(new CheckJson(
                        "clock",
                        votes.isEmpty()
                                ? "No peer has reported its time yet."
                                : "The clock agrees with " + agreeing + " of " + Plurals.count(votes.size(), "peer")
                                        + ".",
                        ""));
    }
}
