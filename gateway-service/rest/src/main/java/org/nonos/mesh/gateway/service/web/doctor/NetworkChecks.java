package org.nonos.mesh.gateway.service.web.doctor;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.gateway.link.ClockVote;
import org.nonos.mesh.gateway.portmap.Mapping;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.network.ClockService;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;

/** What the gateway sees of its place in the network, in words. */
final class NetworkChecks {

    private NetworkChecks() {}

    static CheckJson links(Links links) {
        List<Link> all = links.all();
        if (all.isEmpty()) {
            return links.endpoints().isEmpty()
                    ? new CheckJson(
                            "links", "This machine is in no network.", "Connect it; the node follows by itself.")
                    : new CheckJson(
                            "links", "There is no link.", "Take an invitation with mesh join, or start a node nearby.");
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
            return new CheckJson(topic, "Reachable from the internet: a peer has dialled in.", "");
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
                        "Listens on " + endpoint + ", but no link has come from the internet.",
                        "If that lasts, let the firewall pass TCP port " + links.port() + "."))
                .orElse(
                        new CheckJson(
                                topic,
                                "Listens only within its own network, on " + String.join(", ", own) + ".",
                                "The node works so. To be dialled from outside it needs a public address, or a port of the router."));
    }

    static CheckJson router(Mapping mapping, int port) {
        String byHand = "pass TCP port " + port + " on by hand and set mesh.gateway.advertised-endpoints.";
        return switch (mapping) {
            case Mapping.Mapped it ->
                new CheckJson("router", "Passes " + it.outside() + " on to this node, by " + it.protocol() + ".", "");
            case Mapping.Refused it ->
                new CheckJson(
                        "router",
                        "Refuses to pass a port on (" + it.protocol() + " code " + it.code() + ").",
                        "Allow this machine to open ports in its settings, or " + byHand);
            case Mapping.NotOutermost _ ->
                new CheckJson(
                        "router",
                        "Has no public address itself: another router, or the provider's, is above it.",
                        "Use IPv6, or ask the provider for a public address.");
            case Mapping.Silent _ ->
                new CheckJson(
                        "router",
                        "Answers neither PCP, NAT-PMP nor UPnP.",
                        "Switch one on in its settings, or " + byHand);
            case Mapping.NotAsked _ -> new CheckJson("router", "None has been asked for a port.", "");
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
                                ? "No peer has told its time."
                                : "Agrees with " + agreeing + " of " + votes.size() + " peers.",
                        ""));
    }
}
