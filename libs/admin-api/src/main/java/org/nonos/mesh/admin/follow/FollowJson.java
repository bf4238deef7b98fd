package org.nonos.mesh.admin.follow;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * A label that a node follows. It holds no link. Times count from 1970, and are 0 where there is none.
 *
 * @param action {@code start}, {@code seed}, or {@code folder} for a running {@code mesh follow}
 * @param declared whether the follow comes from the node's settings
 * @param listed whether the node fetches and offers the versions in public
 * @param wanted the capsule that the label names
 * @param running the capsule that is served, seeded or installed
 * @param previous the capsule that ran before, which the node keeps while it has room
 * @param switchAtMillis when the delay of the wanted version ends
 * @param confirmedAtMillis when another node last confirmed the label
 * @param stale whether the label has expired, is gone, or has not been confirmed for hours
 * @param problem why the wanted version does not run
 * @param problemCode the error code of that problem
 * @param lookupProblem why the last lookup did not confirm the label
 * @param require the keys or programs of which one must prove each version
 * @param suspended the capsule that ran last, if the follow's present terms refuse it
 * @param behindSinceMillis since when a delay has ended without a switch
 * @param expiresSoon whether the label is in the last third of its life, because its publisher has not renewed it
 * @param switches the number of versions taken since the follow was started
 * @param jobId the job that writes the folder; {@code GET /jobs} has its path
 * @param direct whether its fetches skip the relays where they can
 * @param listen the IP address and port at which the site answers ordinary HTTP while a version runs
 * @param folder the folder that a declared follow writes; its link {@code current} leads to the version's files
 * @param waitsFor why the follow does not switch although no delay holds it, such as another server's turn or a restore
 * @param approvalProblem why the follow has refused the approvals that the label carries now
 * @param options the request that repeats a site or seed, without its link; change it and send it to change one option
 * @param hasLink whether a site or seed has a link of its own; otherwise it follows whatever the zone's name means on this node
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false, publicBuilderConstructors = true, useUnmodifiableCollections = true)
public record FollowJson(
        String name,
        String action,
        boolean declared,
        boolean listed,
        String state,
        @Nullable FollowedVersionJson wanted,
        @Nullable FollowedVersionJson running,
        @Nullable FollowedVersionJson previous,
        @Nullable String address,
        long switchAtMillis,
        long switchedAtMillis,
        long confirmedAtMillis,
        long expiresAtMillis,
        boolean stale,
        @Nullable String problem,
        @Nullable String problemCode,
        @Nullable String lookupProblem,
        List<String> require,
        @Nullable FollowedVersionJson suspended,
        long behindSinceMillis,
        boolean expiresSoon,
        long switches,
        @Nullable String jobId,
        boolean direct,
        @Nullable String listen,
        @Nullable String folder,
        @Nullable String waitsFor,
        @Nullable String approvalProblem,
        @Nullable NewFollowJson options,
        @Nullable Boolean hasLink) {

    /** The action of a follow that a command runs. */
    public static final String FOLDER = "folder";

    /** Returns the name that stands for one folder. The list uses it for a folder whose own name would be private. */
    public static String folderName(String jobId) {
        return FOLDER + "-" + jobId;
    }

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        RESOLVING,
        WAITING,
        FETCHING,
        CURRENT,
        FAILED,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
