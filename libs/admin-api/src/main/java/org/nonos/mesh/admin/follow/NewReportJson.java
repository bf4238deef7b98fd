package org.nonos.mesh.admin.follow;

import org.jspecify.annotations.Nullable;

/**
 * A folder's report for the publisher. A running command repeats it every 30 seconds, and the node decides when to send it.
 *
 * @param target the followed label, as {@code LABEL.ZONE}
 * @param name the name under which the publisher sees the folder
 * @param state {@code updating}, {@code waiting}, {@code current} or {@code failed}
 * @param wanted the id of the capsule that the label was last seen to name
 * @param running the id of the installed capsule
 * @param version the publisher's text for the installed capsule
 * @param attempt the zone's version under which the wanted capsule failed, as in {@code 1.7}
 * @param silentAfterSeconds is given in the last report of a run, and says how soon the folder counts as silent
 */
public record NewReportJson(
        @Nullable String target,
        @Nullable String name,
        @Nullable String state,
        @Nullable String wanted,
        @Nullable String running,
        @Nullable String version,
        @Nullable String attempt,
        @Nullable String reason,
        @Nullable Long silentAfterSeconds) {
    /** The target may contain the zone's address, which is a secret. */
    @Override
    public String toString() {
        return "NewReportJson[" + state + "]";
    }
}
