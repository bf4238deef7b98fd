package org.nonos.mesh.gateway.service.web.doctor;

import org.nonos.mesh.admin.peer.LinkJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

@ApiEndpoint(summary = "whether there is a link with a node, or why there is none")
final class ShowLink {

    private final Links links;

    ShowLink(Links links) {
        this.links = links;
    }

    @GetMapping("/peers/{node}/link")
    LinkJson link(@PathVariable String node) {
        NodeId peer = Params.node(node);
        return links.find(peer)
                .map(ShowLink::linked)
                .orElseGet(() -> links.isDialling(peer)
                        ? new LinkJson("dialling", "It is being dialled.", "")
                        : links.lastFailure(peer)
                                .map(ShowLink::failed)
                                .orElse(new LinkJson(
                                        "none",
                                        "It has not been dialled: a node keeps only a few links, and reaches all others by circuits.",
                                        "")));
    }

    private static LinkJson linked(Link link) {
        String how = link.punched() ? "through both routers" : link.inbound() ? "by its dial" : "by this node's dial";
        return new LinkJson(
                "linked",
                "Linked " + how + (link.carrier().isPresent() ? ", " : ", with ") + link.remoteAddress() + ".",
                "");
    }

    private static LinkJson failed(LinkEnd reason) {
        return switch (reason) {
            case UNREACHABLE ->
                failed(
                        "None of its addresses answers.",
                        "If it runs, it is behind a router or firewall: mesh doctor there says what to do. Or invite it from here.");
            case OWN_NODE, OTHER_NODE_ANSWERED ->
                failed(
                        "Another node answers at its address.",
                        "The address is private to another network, or has changed: ask for a new invitation.");
            case NO_USABLE_ENDPOINT ->
                failed(
                        "It has only host names, which are not found or not looked up, or no address in a network that this node uses.",
                        "Check the name server, mesh.gateway.dial-host-names and mesh.gateway.dial-scope. An onion address needs mesh up --overlay, and --overlay-only dials no other.");
            case CERTIFICATE_EXPIRED, IDENTITY_EXPIRED ->
                failed("The two machines' clocks are more than three days apart.", "Check both with timedatectl.");
            case TLS_HANDSHAKE, HANDSHAKE_TIMEOUT, NO_IDENTITY, CERTIFICATE_CHAIN, CERTIFICATE_KEY ->
                failed(
                        "Something answers at its address, but no secure link comes about.",
                        "In a hotel or train, sign in with a browser first. Otherwise check both clocks.");
            case PINNED_KEY_MISSING ->
                failed(
                        "Its post-quantum key is pinned here, and it showed none.",
                        "If its operator confirms a return to an earlier release, run mesh peers unpin; otherwise it is an impostor.");
            case PINNED_KEY_CHANGED, POST_QUANTUM_PROOF ->
                failed(
                        "The post-quantum keys were not proved as expected, so somebody may be posing as one of the two nodes.",
                        "Ask its operator for an invitation, which names the right key.");
            case TRAFFIC_LIMIT ->
                failed(
                        "This node has reached its monthly traffic limit, so it dials nobody.",
                        "Wait for the next period, or raise mesh.gateway.monthly-traffic-bytes and restart the node.");
            case OTHER_REALM -> failed("It is in another realm.", "Give both nodes the same mesh.realm.");
            case BANNED ->
                failed(
                        "It is banned here, by the operator or for breaking the protocol.",
                        "mesh peers unban ends that.");
            default -> failed("The last dial ended with " + reason.code() + ".", "It is dialled again by itself.");
        };
    }

    private static LinkJson failed(String sentence, String remedy) {
        return new LinkJson("failed", sentence, remedy);
    }
}
