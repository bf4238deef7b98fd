package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.Comparator;
import java.util.Locale;
import org.nonos.mesh.admin.node.BeaconJson;
import org.nonos.mesh.admin.node.BeaconsJson;
import org.nonos.mesh.admin.node.GossipJson;
import org.nonos.mesh.admin.node.GossipPeerJson;
import org.nonos.mesh.protocol.text.Plurals;

/** Prints what discovery and gossip are doing. */
public final class LayerText {
    private LayerText() {}

    public static void printBeacons(BeaconsJson beacons, NodeNames names, PrintStream out) {
        out.println((beacons.intervalMillis() == 0
                        ? ""
                        : "This node sends a beacon about every " + Sizes.seconds(beacons.intervalMillis()) + ". ")
                + beacons.reason());
        out.println("It has heard beacons of " + Plurals.count(beacons.total(), "other node") + ".");
        Table table = new Table("NODE", "SENT", "STORAGE", "BANDWIDTH", "CLAIMED SCORE", "CAPABILITIES");
        beacons.heard().stream()
                .sorted(Comparator.comparing(BeaconJson::onionAddress))
                .forEach(it -> table.row(
                        names.of(it.onionAddress()),
                        ZoneText.time(it.issuedAtMillis()),
                        Sizes.bytes((long) Math.scalb(1.0, 20 + it.storageClass())),
                        it.bandwidthClass() == 0
                                ? "-"
                                : Sizes.bytes((long) Math.scalb(125.0, it.bandwidthClass())) + "/s",
                        String.format(Locale.ROOT, "%.2f", it.claimedScore()),
                        String.join(" ", it.capabilities())));
        if (!table.isEmpty()) {
            table.print(out, "");
        }
    }

    public static void printGossip(GossipJson gossip, NodeNames names, PrintStream out) {
        Table lanes = new Table("LANE", "WEIGHT", "QUEUED", "RECEIVED", "DUPLICATES", "REFUSED", "CARRIES");
        gossip.lanes()
                .forEach(it -> lanes.row(
                        it.name(),
                        Sizes.count(it.weight()),
                        Sizes.bytes(it.queuedBytes()),
                        Sizes.count(it.received()),
                        Sizes.count(it.duplicates()),
                        Sizes.count(it.refused()),
                        String.join(" ", it.kinds())));
        lanes.print(out, "");
        out.println(Plurals.count(gossip.pendingItems(), "item waits", "items wait") + " for verification, and "
                + Plurals.count(gossip.wantedItems(), "announced item is", "announced items are") + " still missing.");
        Table peers = new Table("PEER", "SENDS", "BACKOFF", "DELAY", "REASON");
        gossip.peers().stream()
                .sorted(Comparator.comparing(GossipPeerJson::onionAddress))
                .forEach(it -> peers.row(
                        names.of(it.onionAddress()),
                        it.eager() ? "items" : "announcements",
                        it.backoffMillis() == 0 ? "-" : Sizes.seconds(it.backoffMillis()),
                        it.fastLane() ? "fast lane" : Sizes.seconds(it.delayMillis()),
                        it.reason()));
        if (!peers.isEmpty()) {
            out.println();
            peers.print(out, "");
        }
    }
}
