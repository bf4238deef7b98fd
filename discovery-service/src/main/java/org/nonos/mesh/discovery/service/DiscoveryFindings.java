package org.nonos.mesh.discovery.service;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.discovery.DiscoveryStatus;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.protocol.text.Durations;

/** The findings of the discovery layer; {@code docs/reference/discovery.md} lists them. */
final class DiscoveryFindings {

    static final Finding DETACHED = Finding.warning(
            "DISCOVERY-DETACHED",
            "Discovery is not connected to the gateway, so it can neither send nor receive beacons.",
            "Start the gateway service, or check its log. Discovery reconnects automatically.");

    static final Finding NO_PEERS = Finding.warning(
            "DISCOVERY-NO-PEERS",
            "No other node has been found yet.",
            "Start a node on the same network, join one with an invitation (mesh join), or set"
                    + " mesh.discovery.unicast-targets. Check that UDP port 40512 is open and that all nodes"
                    + " have the same mesh.realm. A unicast target connects back to this node, so use an invitation behind NAT.");

    static final Finding NO_LINKS = Finding.warning(
            "DISCOVERY-NO-LINKS",
            "Other nodes are known, but this node is not connected to any of them.",
            "Run mesh doctor NODE for the cause. The TCP port for links, by default 40511, must be open between the nodes. If"
                    + " mesh.discovery.advertised-endpoints is set, check that other nodes can reach those addresses.");

    static final Finding CANNOT_SIGN = Finding.critical(
            "DISCOVERY-CANNOT-SIGN",
            "The gateway is not signing beacons, so other nodes cannot discover this one.",
            "Check the gateway's log. Discovery retries every second.");

    private static final Finding CLOCK = clock("differs from the clocks of the other nodes");

    static final Finding FORGOTTEN = Finding.info(
            "DISCOVERY-FORGOTTEN",
            "Other nodes have newer records of this node than its own data folder has. The node"
                    + " continues from the newer records.",
            "This is expected if you restored an older copy of the data folder, or if part of it was"
                    + " lost. Otherwise, check the disk.");

    static final Finding IDENTITY_ELSEWHERE = Finding.critical(
            "DISCOVERY-IDENTITY-ELSEWHERE",
            "Another process uses this node's identity key.",
            "Stop the other process, or give one of the two a new identity by starting it with an empty data folder. Each node needs its own key.");

    static final Finding OVERLOADED = Finding.warning(
            "DISCOVERY-OVERLOADED",
            "Messages arrived faster than discovery could process them, and some were dropped.",
            "If this continues, find out who is flooding the network. The metric"
                    + " mesh.discovery.refused counts refused messages by reason.");

    static final Finding PORTS_VARY = Finding.info(
            "DISCOVERY-PORTS-VARY",
            "Your router shows this node to each peer at a different port, so it cannot connect"
                    + " directly to nodes that are also behind a router.",
            "No action is needed, because those nodes can be reached through relays. For direct"
                    + " connections, forward the link port in your router.");

    static final long LONELY_MILLIS = 15_000;

    private DiscoveryFindings() {}

    static List<Finding> of(DiscoveryStatus status) {
        List<Finding> findings = new ArrayList<>();
        boolean lonely = status.lonelyMillis() >= LONELY_MILLIS;
        if (!status.attached()) {
            findings.add(DETACHED);
        } else if (lonely && status.known() == 0) {
            findings.add(NO_PEERS);
        } else if (lonely) {
            findings.add(NO_LINKS);
        }
        if (status.clockSuspect()) {
            findings.add(status.clockAheadMillis() == 0 ? CLOCK : clock(aside(status.clockAheadMillis())));
        }
        if (status.identityElsewhere()) {
            findings.add(IDENTITY_ELSEWHERE);
        }
        if (status.hasForgotten()) {
            findings.add(FORGOTTEN);
        }
        if (status.portsVary()) {
            findings.add(PORTS_VARY);
        }
        return findings;
    }

    private static Finding clock(String fault) {
        return Finding.warning(
                "DISCOVERY-CLOCK",
                "This machine's clock " + fault
                        + ". No recently seen node agrees with its time, so the nodes reject each other's messages.",
                "Correct the clock and the time zone (timedatectl shows both). The node then recovers"
                        + " within a minute. If this clock is right, the other nodes' clocks are wrong.");
    }

    /** In the largest unit of which there are two. */
    private static String aside(long aheadMillis) {
        long minutes = Math.max(1, Math.round(Math.abs(aheadMillis) / 60_000.0));
        String span = Durations.formatRounded(minutes * 60_000);
        return "seems to be " + span + (aheadMillis > 0 ? " ahead" : " behind");
    }
}
