package org.nonos.mesh.gossip.service;

import java.util.List;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.protocol.layer.GossipKind;

/** The findings of the gossip layer; {@code docs/reference/gossip.md} lists them. */
final class GossipFindings {

    static final Finding DETACHED = Finding.warning(
            "GOSSIP-DETACHED",
            "Gossip is not connected to the gateway, so it can neither send nor receive announcements.",
            "Start the gateway service, or check its log. Gossip reconnects automatically.");

    static final Finding NO_LINKS = Finding.info(
            "GOSSIP-NO-LINKS",
            "No peer is connected, so gossip can neither send nor receive announcements.",
            "Wait for discovery to find a peer, or join one by invitation.");

    static final Finding TRUST_AWAY = Finding.warning(
            "GOSSIP-TRUST-AWAY",
            "The trust service does not answer, so gossip treats every peer as unknown and forwards"
                    + " announcements more slowly.",
            "Start the trust service, or check its log. Gossip retries automatically.");

    static final Finding SHEDDING = Finding.warning(
            "GOSSIP-SHEDDING",
            "Gossip's outgoing queues are full, so for some items it sends only their ids, and peers"
                    + " must request them.",
            "If this continues, raise mesh.gossip.limits.send-bytes-per-second, or find out who is"
                    + " flooding the mesh.");

    static final Finding SLOW_SUBSCRIBER = Finding.warning(
            "GOSSIP-SLOW-SUBSCRIBER",
            "A layer of this node read gossip too slowly and was disconnected. It will reconnect and"
                    + " fetch what it missed.",
            "Check the load of the state, trust and routing services. Raise"
                    + " mesh.gossip.subscriber-buffer to give them more time.");

    static final Finding OVERLOADED = Finding.warning(
            "GOSSIP-OVERLOADED",
            "Messages from peers arrived faster than gossip could process them, and some were dropped.",
            "If this continues, give the node more processor time or lower mesh.gossip.limits.peers.");

    private GossipFindings() {}

    static Finding verifierMissing(List<GossipKind> kinds) {
        return Finding.critical(
                "GOSSIP-VERIFIER-MISSING",
                "Items of kind " + kinds + " cannot be verified here, so none is accepted or spread.",
                "Start the node on a platform where the native proof library loads, or update the node.");
    }
}
