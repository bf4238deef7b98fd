package org.nonos.mesh.gateway.service;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.attach.Attachments;
import org.nonos.mesh.gateway.service.beacon.BeaconSockets;
import org.nonos.mesh.gateway.service.forwarding.ForwardingLoop;
import org.nonos.mesh.gateway.service.forwarding.RoutingHandler;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.platform.SystemPermissions;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.layer.Realm;

/** The gateway's own status: what it sees of itself, and what the operator should know. */
final class GatewayStatus {

    private final Links links;
    private final Attachments attachments;
    private final RoutingHandler routing;
    private final ForwardingLoop loop;
    private final @Nullable BeaconSockets beacons;
    private final Findings findings;
    private final List<FindingSource> sources;

    GatewayStatus(
            Links links,
            Attachments attachments,
            RoutingHandler routing,
            ForwardingLoop loop,
            @Nullable BeaconSockets beacons,
            Findings findings,
            List<FindingSource> sources) {
        this.sources = sources;
        this.links = links;
        this.attachments = attachments;
        this.routing = routing;
        this.loop = loop;
        this.beacons = beacons;
        this.findings = findings;
    }

    static void raiseStanding(GatewayProperties properties, boolean passphraseBesideKey, Findings findings) {
        findings.when(
                passphraseBesideKey,
                Finding.info(
                        "GATEWAY-KEY-WITHOUT-PASSPHRASE",
                        "The identity key's passphrase is stored in the same folder as the key, so anybody who"
                                + " copies the folder can impersonate this node.",
                        "Move the file gateway/passphrase out of the data folder, and set"
                                + " mesh.gateway.passphrase-file to its new path."));
        findings.when(
                !properties.requirePostQuantum(),
                Finding.warning(
                        "GATEWAY-NOT-POST-QUANTUM",
                        "Connections without a post-quantum key exchange are allowed, so traffic that is"
                                + " recorded today might be decrypted by a future quantum computer.",
                        "Set mesh.gateway.require-post-quantum to true."));
    }

    /** Explains why a new node with this node's setting would be in another realm. */
    static Finding keptRealm(Realm realm) {
        if (realm.setting().equals(realm.name())) {
            return quotedRealm(realm.name());
        }
        return Finding.warning(
                "GATEWAY-REALM-SPELLING",
                "The name of this node's realm contains a special space or another character that looks plain or cannot be seen. The node keeps that"
                        + " realm, because it has already run there, but a new node with the same setting joins the realm with the plain name.",
                "To stay, write mesh.realm=" + realm.setting()
                        + " here and on new nodes. To join the realm with the plain name, type the name again.");
    }

    private static Finding quotedRealm(String realm) {
        String quote = realm.contains("\"") ? "'" : "\"";
        return Finding.warning(
                "GATEWAY-REALM-QUOTES",
                "The quotes in " + realm
                        + " are part of this node's realm, because the node has already run with that name. A new"
                        + " node reads the same setting without them.",
                "To join the realm without quotes, remove them from mesh.realm. To stay, write mesh.realm=" + quote
                        + realm + quote + " here and on nodes that you invite.");
    }

    private void refresh() {
        sources.forEach(source -> source.refresh(findings));
        List<String> multicast = beacons == null ? List.of() : beacons.multicastInterfaces();
        findings.when(
                beacons != null && multicast.isEmpty(),
                Finding.warning(
                        "GATEWAY-NO-MULTICAST",
                        "No network interface supports multicast, so nodes on the local network cannot be"
                                + " discovered automatically.",
                        "Set mesh.gateway.beacon-interfaces, or join a node with an invitation."));
        findings.when(
                beacons != null && !multicast.isEmpty() && beacons.isMulticastRefused(),
                Finding.warning(
                        "GATEWAY-MULTICAST-REFUSED",
                        "The operating system refuses to send this node's beacons, so nearby nodes are not found.",
                        SystemPermissions.multicastRemedy()));
        List<String> unresolved = beacons == null ? List.of() : beacons.unresolvedTargets();
        findings.when(
                !unresolved.isEmpty(),
                Finding.warning(
                        "GATEWAY-LOOKUP-FAILED",
                        "The nodes with these host names cannot be found, because their DNS lookup fails: "
                                + String.join(", ", unresolved),
                        "Check the names in mesh.discovery.unicast-targets, and that this node reaches its name server on port 53."));
        findings.when(
                links.endpoints().isEmpty() && !links.isHidden(),
                Finding.warning(
                        "GATEWAY-NO-ENDPOINT",
                        "This node knows no address at which others could reach it.",
                        "Set mesh.gateway.advertised-endpoints to the address and port that others can reach."));
        findings.when(
                links.all().stream().anyMatch(Link::lacksBbr),
                Finding.info(
                        "GATEWAY-NO-BBR",
                        "The kernel does not let this node use BBR, so its links slow down sharply when packets are lost.",
                        "As root on the host, run modprobe tcp_bbr and echo tcp_bbr >/etc/modules-load.d/bbr.conf;"
                                + " then restart the node."));
        findings.when(
                links.all().isEmpty(),
                Finding.info(
                        "GATEWAY-NO-LINKS",
                        "This node is not connected to any other node.",
                        "Wait for it to discover a node on the local network, or run mesh join with an"
                                + " invitation from a running node."));
    }

    LayerStatus current() {
        refresh();
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("links", String.valueOf(links.all().size()));
        facts.put("endpoints", String.join(" ", links.endpoints()));
        facts.put("attachedLayers", String.valueOf(attachments.count()));
        facts.put("routing", routing.isAttached() ? "attached" : "absent");
        ForwardingLoop.Counts counts = loop.counts();
        facts.put("circuitsFromHere", String.valueOf(counts.originCircuits()));
        facts.put("circuitsRelayed", String.valueOf(counts.relayedCircuits()));
        facts.put("streams", String.valueOf(counts.streams()));
        facts.put("banned", String.valueOf(links.admission().allBanned()));
        return LayerStatus.newBuilder()
                .setLayer(Layer.GATEWAY.id())
                .addAllFindings(findings.toProto())
                .putAllFacts(facts)
                .build();
    }
}
