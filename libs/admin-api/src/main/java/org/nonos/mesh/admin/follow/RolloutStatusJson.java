package org.nonos.mesh.admin.follow;

import java.util.List;
import org.nonos.mesh.admin.JsonEnums;

/**
 * Says how far the reporting servers have come with the capsule that a label names.
 *
 * @param summary says the same in sentences
 * @param current the number of servers that run the capsule
 * @param overflow whether reports are missing because there was no room for them
 * @param storesAsked the number of directories and mirrors that may have reports
 * @param storesRead the number of those that have answered
 * @param servers lists those that need attention first
 * @param unconfirmed the number of servers that have yet to answer this wait's request for a fresh report
 * @param accepted the addresses of the nodes whose reports count; if there are none, all reports count unless the label is public in an open mesh
 * @param missing the accepted nodes that have not reported
 * @param ignored the number of servers of other nodes
 * @param unaccepted lists those servers
 */
public record RolloutStatusJson(
        String name,
        String capsuleId,
        String state,
        String summary,
        int current,
        boolean overflow,
        int storesAsked,
        int storesRead,
        List<RolloutServerJson> servers,
        int unconfirmed,
        List<String> accepted,
        List<String> missing,
        int ignored,
        List<RolloutServerJson> unaccepted) {

    /** These are the values of {@code state}; {@code UNKNOWN} stands for any other. Only {@code COMPLETE} is a success. */
    public enum State {
        COMPLETE,
        PENDING,
        FAILED,
        OVERFLOW,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
