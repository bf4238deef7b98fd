package org.nonos.mesh.ctl.follow;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.follow.FolderReportJson;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.FollowJsonBuilder;
import org.nonos.mesh.admin.follow.FollowedVersionJson;
import org.nonos.mesh.zone.follow.LabelName;
import org.nonos.mesh.zone.rollout.Release;
import org.nonos.mesh.zone.rollout.RolloutFailure;
import org.nonos.mesh.zone.rollout.RolloutState;
import org.nonos.mesh.zone.rollout.RolloutStatus;

/**
 * Describes a followed folder for the node's list of follows. The read-only token can read that list, and metrics need no token. A
 * shared folder is therefore listed only with its job's id and its state, and no folder is listed with its link.
 *
 * @param name what the user has given as a name, unless she has given a link
 */
public record FolderReports(String jobId, Optional<String> name) {
    private static final String SEE_JOB = "The folder is not up to date; mesh service jobs says why.";

    public FolderReportJson of(FolderRollout rollout) {
        RolloutStatus status = rollout.status();
        RolloutState state = status.state();
        boolean release = rollout.followsReleases();
        Optional<LabelName> label =
                name.filter(_ -> release).flatMap(it -> LabelName.parse(it).asOptional());
        Function<Optional<Release>, @Nullable FollowedVersionJson> version = known -> known.filter(_ -> release)
                .map(it -> new FollowedVersionJson(
                        it.capsule().hex(),
                        it.details().version(),
                        it.version().revision(),
                        it.details().approvalExpiresAtMillis()))
                .orElse(null);
        Function<RolloutFailure, String> sentence = it -> release ? it.sentence() : SEE_JOB;
        FollowJson follow = new FollowJsonBuilder()
                .name(label.map(LabelName::text).orElse(FollowJson.folderName(jobId)))
                .action(FollowJson.FOLDER)
                .state(JsonEnums.text(status.phase()))
                .wanted(version.apply(state.wanted()))
                .running(version.apply(status.running()))
                .switchAtMillis(status.switchAtMillis())
                .switchedAtMillis(state.sinceMillis())
                .confirmedAtMillis(state.seen().confirmedAtMillis())
                .expiresAtMillis(state.seen().expiresAtMillis())
                .stale(status.stale())
                .problem(status.problem().map(sentence).orElse(null))
                .problemCode(status.problem().map(RolloutFailure::code).orElse(null))
                .lookupProblem(status.lookupProblem().map(sentence).orElse(null))
                .require(rollout.required())
                .suspended(version.apply(status.suspended()))
                .behindSinceMillis(status.behindSinceMillis())
                .switches(status.switches())
                .jobId(jobId)
                .build();
        return new FolderReportJson(
                follow,
                release ? "zone:" + state.seen().zone().hex() : null,
                name.filter(_ -> release)
                        .map(it -> it.split("\\.", 2)[0].toLowerCase(Locale.ROOT))
                        .orElse(null),
                status.accepted().isPresent(),
                status.next().filter(_ -> release).map(it -> it.capsule().hex()).orElse(null));
    }
}
