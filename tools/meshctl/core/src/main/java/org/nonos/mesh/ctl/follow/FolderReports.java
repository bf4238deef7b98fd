package org.nonos.mesh.ctl.follow;

import java.util.Optional;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.follow.FolderReportJson;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.FollowJsonBuilder;
import org.nonos.mesh.zone.rollout.RolloutFailure;
import org.nonos.mesh.zone.rollout.RolloutState;
import org.nonos.mesh.zone.rollout.RolloutStatus;

/** Describes a shared folder for the node's list of follows. The read-only token can read that list, so it gets only the job's id and state. */
public record FolderReports(String jobId) {
    private static final String SEE_JOB = "The folder is not up to date; mesh service jobs says why.";

    /** Returns nothing for a label, which the node lists by itself. */
    public Optional<FolderReportJson> of(FolderRollout rollout) {
        RolloutStatus status = rollout.status();
        RolloutState state = status.state();
        FollowJson follow = new FollowJsonBuilder()
                .name(FollowJson.folderName(jobId))
                .action(FollowJson.FOLDER)
                .state(JsonEnums.text(status.phase()))
                .switchAtMillis(status.switchAtMillis())
                .switchedAtMillis(state.sinceMillis())
                .confirmedAtMillis(state.seen().confirmedAtMillis())
                .expiresAtMillis(state.seen().expiresAtMillis())
                .stale(status.stale())
                .problem(status.problem().map(_ -> SEE_JOB).orElse(null))
                .problemCode(status.problem().map(RolloutFailure::code).orElse(null))
                .lookupProblem(status.lookupProblem().map(_ -> SEE_JOB).orElse(null))
                .require(rollout.required())
                .behindSinceMillis(status.behindSinceMillis())
                .switches(status.switches())
                .jobId(jobId)
                .build();
        return Optional.of(new FolderReportJson(follow, null, null, false, null))
                .filter(_ -> !rollout.followsReleases());
    }
}
