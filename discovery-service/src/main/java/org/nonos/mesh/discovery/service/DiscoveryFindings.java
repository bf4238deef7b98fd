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
            "Discovery is not attached to the gateway, so it neither sends nor hears beacons.",
            "Start the gateway service or look at its log; discovery attaches again by itself.");

    static final Finding NO_PEERS = Finding.warning(
            "DISCOVERY-NO-PEERS",
            "No other node has been found yet.",
            "Start a node on the same network, join one with an invitation (mesh join), or set"
                    + " mesh.discovery.unicast-targets; see that UDP 40512 and mesh.realm are right.");

    static final Finding NO_LINKS = Finding.warning(
            "DISCOVERY-NO-LINKS",
            "Other nodes are known, but no link to any of them stands.",
            "See that TCP 40511 is open between the nodes, and that mesh.discovery.advertised-endpoints, if set,"
                    + " names addresses at which others reach this node.");

    static final Finding CANNOT_SIGN = Finding.critical(
            "DISCOVERY-CANNOT-SIGN",
            "The gateway does not sign beacons, so others do not hear of this node.",
            "Look at the gateway's log; discovery asks again every second.");

    private static final Finding CLOCK = clock("is not that of the others");

    static final Finding FORGOTTEN = Finding.info(
            "DISCOVERY-FORGOTTEN",
            "Others hold newer words of this node than its data folder does; it goes on from there.",
            "Nothing to do if an older copy of the folder was put back or a part of it was lost; if not, check the disk.");

    static final Finding IDENTITY_ELSEWHERE = Finding.critical(
            "DISCOVERY-IDENTITY-ELSEWHERE",
            "Another process uses this node's identity key.",
            "Stop the other one, or give one of them a new identity: one key is one node.");

    static final Finding OVERLOADED = Finding.warning(
            "DISCOVERY-OVERLOADED",
            "Datagrams or frames came faster than discovery could take them, and some were dropped.",
            "If it lasts, find out who floods the network; mesh.discovery.refused tells why things are refused.");

    static final Finding PORTS_VARY = Finding.info(
            "DISCOVERY-PORTS-VARY",
            "Each peer sees this node at another port, so it cannot link with nodes that are behind a router too.",
            "Nothing: circuits through others reach them. For direct links, have the router pass the link port on.");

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
                        + ": no node heard lately is of its time, so they refuse each other's words.",
                "Set the clock and the time zone (timedatectl shows both); the node goes on by itself within a minute. If"
                        + " this clock is right, those of the others are wrong.");
    }

    /** In the largest unit of which there are two. */
    private static String aside(long aheadMillis) {
        long minutes = Math.max(1, Math.round(Math.abs(aheadMillis) / 60_000.0));
        String span = Durations.formatRounded(minutes * 60_000);
        return "seems to be " + span + (aheadMillis > 0 ? " ahead" : " behind");
    }
}
