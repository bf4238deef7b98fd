package org.nonos.mesh.gateway.zone.owner;

import java.util.List;
import org.nonos.mesh.zone.ZoneHead;

/**
 * How an owned zone stands since the node started.
 *
 * @param directories how many are known to have the head
 * @param sentBytes of {@code totalBytes}, in the upload that runs
 */
public record ZoneStatus(
        State state, int directories, long sentBytes, long totalBytes, List<String> warnings, boolean overtaken) {

    /** Who can serve the zone. */
    public enum State {
        PLACING,
        MIRRORED,
        WAITING,
        LOCAL,
        LABELS,
        UNAVAILABLE,
        EXPIRED,
        WITHDRAWN
    }

    static ZoneStatus placing(long sentBytes, long totalBytes) {
        return new ZoneStatus(State.PLACING, 0, sentBytes, totalBytes, List.of(), false);
    }

    static ZoneStatus of(OwnedZone zone, boolean served, long nowMillis, int directories, List<String> warnings) {
        return new ZoneStatus(
                stateOf(zone, served, nowMillis), directories, 0, 0, List.copyOf(warnings), zone.isOvertaken());
    }

    private static State stateOf(OwnedZone zone, boolean served, long nowMillis) {
        ZoneHead head = zone.head();
        if (!head.isLive(nowMillis)) {
            return head.isWithdrawn() ? State.WITHDRAWN : State.EXPIRED;
        }
        if (zone.isWaiting()) {
            return State.WAITING;
        }
        if (head.packs().isEmpty()) {
            return State.LABELS;
        }
        if (!zone.holders().isEmpty()) {
            return State.MIRRORED;
        }
        return served ? State.LOCAL : State.UNAVAILABLE;
    }
}
