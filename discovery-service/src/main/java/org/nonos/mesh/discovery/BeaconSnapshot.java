package org.nonos.mesh.discovery;

import java.util.Comparator;
import java.util.List;
import org.nonos.mesh.protocol.discovery.Beacon;
import org.nonos.mesh.protocol.discovery.VouchedScore;

/**
 * Describes the beacons for the operator.
 *
 * @param reason explains the present interval
 * @param total counts the nodes that were heard by beacon, of which {@code heard} has the newest
 */
public record BeaconSnapshot(long intervalMillis, String reason, int total, List<Heard> heard) {
    private static final int MAX_LISTED = 1_024;

    /** Holds a node's newest verified beacon, and the score that the node claims. */
    public record Heard(Beacon beacon, VouchedScore score) {}

    static BeaconSnapshot of(DiscoverySettings settings, BeaconTimer timer, RecordTable table) {
        boolean sends = settings.multicast() || !settings.unicastTargets().isEmpty();
        return new BeaconSnapshot(
                sends ? timer.intervalMillis() : 0,
                sends
                        ? timer.reason()
                        : "This node sends no beacons, because multicast is off and the settings name no other target.",
                table.heardByBeacon(),
                table.all().stream()
                        .flatMap(it -> it.newestBeacon().stream())
                        .sorted(Comparator.comparingLong(
                                it -> -it.beacon().stamp().issuedAtMillis()))
                        .limit(MAX_LISTED)
                        .toList());
    }
}
