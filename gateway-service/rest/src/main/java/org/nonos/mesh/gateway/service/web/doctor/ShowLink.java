package org.nonos.mesh.gateway.service.web.doctor;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.peer.LinkJson;
import org.nonos.mesh.gateway.member.MemberRow;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.HostLookup;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.member.MemberService;
import org.nonos.mesh.gateway.service.realm.RealmFindings;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

@ApiEndpoint(summary = "Returns whether this node is connected to another node, and if not, why.")
final class ShowLink {

    private final Links links;
    private final MemberService members;

    ShowLink(Links links, MemberService members) {
        this.members = members;
        this.links = links;
    }

    @GetMapping("/peers/{node}/link")
    LinkJson link(@PathVariable String node) {
        NodeId peer = Params.node(node);
        return links.find(peer)
                .map(ShowLink::linked)
                .orElseGet(() -> withLookups(unlinked(peer), links.lookups().getOrDefault(peer, List.of())));
    }

    private static LinkJson withLookups(LinkJson link, List<HostLookup> lookups) {
        return lookups.isEmpty()
                ? link
                : new LinkJson(
                        link.state(),
                        link.sentence() + " " + HostLookup.explain(lookups),
                        (link.remedy() + " " + HostLookup.REMEDY).strip(),
                        link.reason());
    }

    private LinkJson unlinked(NodeId peer) {
        return members.find(peer)
                .flatMap(member -> absence(member.row()))
                .orElseGet(() -> links.isDialling(peer)
                        ? dialling(peer)
                        : links.lastFailure(peer)
                                .map(ShowLink::explain)
                                .orElse(new LinkJson(
                                        "none",
                                        "This node has not tried to connect to it. A node keeps only a few connections, and"
                                                + " reaches all other nodes through relays.",
                                        "",
                                        "")));
    }

    /** Explains a member's absence by how its last link ended. Returns nothing if the last dial failed for a more exact reason than being unreachable. */
    private Optional<LinkJson> absence(MemberRow member) {
        Optional<LinkEnd> failure = links.lastFailure(member.node());
        if (failure.filter(it -> it != LinkEnd.UNREACHABLE).isPresent()) {
            return Optional.empty();
        }
        String remedy = switch (member.presence()) {
            case STOPPED -> "Start it again, or run mesh peers retire if it is gone for good.";
            case MISSING -> "Check that it is running, and the network between the two nodes. This node keeps trying.";
            case LINKED, UNLINKED, BANNED, RETIRED -> "";
        };
        return Optional.of(new LinkJson(
                        links.isDialling(member.node()) ? "dialling" : failure.isPresent() ? "failed" : "none",
                        "It has been " + member.presence().id() + " since "
                                + Instant.ofEpochSecond(member.sinceMillis() / 1_000) + ". " + member.explanation(),
                        remedy,
                        failure.map(LinkEnd::code).orElse("")))
                .filter(_ -> !remedy.isEmpty());
    }

    /** A dial over a bad path takes so long that the next one is usually under way. */
    private LinkJson dialling(NodeId peer) {
        return links.lastFailure(peer)
                .map(ShowLink::failed)
                .map(last -> new LinkJson(
                        "dialling", "This node is connecting to it again. " + last.sentence(), last.remedy(), ""))
                .orElse(new LinkJson("dialling", "This node is connecting to it.", "", ""));
    }

    private static LinkJson linked(Link link) {
        String how = link.punched()
                ? "through both routers"
                : link.inbound() ? "at the other node's request" : "at this node's request";
        return new LinkJson(
                "linked",
                "Linked " + how + (link.carrier().isPresent() ? ", " : ", with ") + link.remoteAddress() + ".",
                "",
                "");
    }

    private static LinkJson explain(LinkEnd reason) {
        LinkJson link = failed(reason);
        return new LinkJson(link.state(), link.sentence(), link.remedy(), reason.code());
    }

    private static LinkJson failed(LinkEnd reason) {
        return switch (reason) {
            case UNREACHABLE ->
                failed(
                        "None of its addresses answers.",
                        "If it is running, it is behind a router or firewall. Run mesh doctor on that machine,"
                                + " or send it an invitation from this node.");
            case PROXY_ABSENT ->
                failed(
                        "The SOCKS port of this machine's overlay daemon or bridge program takes no connection.",
                        "Run mesh overlay, and compare mesh.gateway.overlay.socks with the daemon's SocksPort.");
            case PROXY_REFUSED ->
                failed(
                        "This machine's overlay daemon or bridge program has refused the connection.",
                        "Read the daemon's log. Its SocksPort must not have the flag NoOnionTraffic; to use another port, set mesh.gateway.overlay.socks.");
            case UNREACHABLE_BY_PROXY ->
                failed(
                        "It could not be reached through the overlay or its bridge.",
                        "Check that it is running, and run mesh overlay on both machines. An onion address may take some minutes to become reachable.");
            case OWN_NODE, OTHER_NODE_ANSWERED ->
                failed(
                        "Another node answers at its address.",
                        "The address is private to another network, or has changed: ask for a new invitation.");
            case NO_USABLE_ENDPOINT ->
                failed(
                        "It has no address that this node can use: its host names were not resolved, or its"
                                + " addresses are in networks that this node does not connect to.",
                        "Check the name server, mesh.gateway.dial-host-names and mesh.gateway.dial-scope. An"
                                + " onion address needs mesh up --overlay, and with --overlay-only the node connects only"
                                + " to onion addresses.");
            case CERTIFICATE_EXPIRED, IDENTITY_EXPIRED ->
                failed("The two machines' clocks are more than three days apart.", "Check both with timedatectl.");
            case LARGE_PACKETS_LOST ->
                failed(
                        "It accepts connections, so no firewall is in the way, but the path to it drops large packets.",
                        NetworkChecks.MTU_REMEDY);
            case HANDSHAKE_TIMEOUT ->
                failed(
                        "Its port is open, but nothing answers. It is frozen or overloaded, or the path drops large packets.",
                        "Run mesh doctor on that machine. On a public network, such as in a hotel or train, sign in with a browser first.");
            case TLS_HANDSHAKE, NO_IDENTITY, CERTIFICATE_CHAIN, CERTIFICATE_KEY ->
                failed(
                        "Something answers at its address, but a secure connection cannot be established.",
                        "On a public network, such as in a hotel or train, sign in with a browser first."
                                + " Otherwise check both clocks.");
            case RELEASE_TOO_OLD ->
                failed("It runs a release that is too old for this node.", "Ask its operator to upgrade it.");
            case PINNED_KEY_CHANGED, POST_QUANTUM_PROOF ->
                failed(
                        "The post-quantum keys were not proved as expected, so somebody may be posing as one of the two nodes.",
                        "Ask its operator for an invitation, which names the right key.");
            case TRAFFIC_LIMIT ->
                failed(
                        "This node has reached its monthly traffic limit, so it dials nobody.",
                        "Wait for the next period, or raise mesh.gateway.monthly-traffic-bytes and restart the node.");
            case REALM_KEY_NEEDED, REALM_KEY_ABSENT, REALM_KEYS_DIFFER -> {
                Finding mismatch = RealmFindings.mismatch(reason);
                yield failed(mismatch.sentence(), mismatch.remedy());
            }
            case BANNED_BY_PEER ->
                failed(
                        "It has banned this node.",
                        "Ask its operator to run mesh peers unban. A ban for breaking the protocol ends by itself.");
            case OTHER_REALM -> failed("It is in another realm.", "Give both nodes the same mesh.realm.");
            case BANNED ->
                failed(
                        "It is banned here, by the operator or for breaking the protocol.",
                        "Run mesh peers unban to lift the ban.");
            default ->
                failed(
                        "The last connection attempt ended with " + reason.code() + ".",
                        "This node retries automatically.");
        };
    }

    private static LinkJson failed(String sentence, String remedy) {
        return new LinkJson("failed", sentence, remedy, "");
    }
}
