package org.nonos.mesh.apps.releases.service.follow;

import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.FollowedVersionJson;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.rollout.RolloutStatus;

/** Says which follows are behind and why. A finding names a follow, and never its link. */
record FollowFindings(Supplier<List<FollowJson>> follows, LongSupplier wallClock) implements FindingSource {
    private static final int MAX_NAMED = 8;
    private static final long APPROVAL_WARNING_MILLIS = 30 * Intervals.DAY;

    @Override
    public void refresh(Findings findings) {
        // A shared folder follows no label, and mesh status shows its problems with its job.
        List<FollowJson> all =
                follows.get().stream().filter(it -> !isSharedFolder(it)).toList();
        raise(
                findings,
                "GATEWAY-FOLLOW-FAILED",
                all.stream().filter(it -> it.problem() != null).map(FollowFindings::failure),
                "Run mesh capsule ps to see which version is running instead. If the cause is in the release, publish a repaired"
                        + " version, or go back with mesh rollout undo.");
        raise(
                findings,
                "GATEWAY-FOLLOW-STALE",
                all.stream().filter(FollowJson::stale).map(this::staleness),
                "The node keeps its current version. Check its disk and its network connection, and check that the"
                        + " publisher's node is running and renews the zone.");
        raise(
                findings,
                "GATEWAY-FOLLOW-BEHIND",
                all.stream()
                        .filter(it -> it.problem() == null
                                && behindMillis(it, wallClock.getAsLong()) > RolloutStatus.MAX_LAG_MILLIS)
                        .map(it -> "A newer version of " + it.name() + " has been due for "
                                + Durations.formatRounded(behindMillis(it, wallClock.getAsLong())) + "."),
                "The download may be slower than the releases come. Check the node's connection, add a seed, or release less often.");
        raise(
                findings,
                "GATEWAY-FOLLOW-EXPIRING",
                all.stream()
                        .filter(FollowJson::expiresSoon)
                        .map(it -> "The label " + it.name() + " expires in "
                                + Durations.formatRounded(Math.max(0, it.expiresAtMillis() - wallClock.getAsLong()))
                                + ", and no new follower can start after that."),
                "Start the publisher's node, which then renews the zone. Running followers keep their version either way.");
        raise(
                findings,
                "GATEWAY-APPROVAL-REFUSED",
                all.stream()
                        .filter(it -> it.approvalProblem() != null && it.problem() == null)
                        .map(it -> it.name() + ": " + it.approvalProblem()),
                "The running version stays, but a new server cannot start, and former maintainers still count here. Have the publisher renew the approvals under the required policy or a successor of it.");
        raise(
                findings,
                "GATEWAY-APPROVAL-EXPIRING",
                all.stream().flatMap(this::approvalExpiry),
                "Have the maintainers approve the release again, beginning with mesh approval request. If they have, somebody is withholding their approvals. Running followers keep their version.");
    }

    private Stream<String> approvalExpiry(FollowJson follow) {
        long nowMillis = wallClock.getAsLong();
        return Optional.ofNullable(follow.running()).stream()
                .map(FollowedVersionJson::approvalExpiresAtMillis)
                .filter(it -> it > 0 && it - nowMillis < APPROVAL_WARNING_MILLIS)
                .map(it -> "The approvals of " + follow.name()
                        + (it > nowMillis
                                ? " expire in " + Durations.formatRounded(it - nowMillis) + ", after which"
                                : " have expired, so")
                        + " a server with an empty disk cannot start.");
    }

    /** A shared folder is the only kind of follow that never wants a capsule and has no name of its own. */
    private static boolean isSharedFolder(FollowJson follow) {
        return follow.name().equals(FollowJson.folderName(String.valueOf(follow.jobId()))) && follow.wanted() == null;
    }

    private static void raise(Findings findings, String code, Stream<String> sentences, String remedy) {
        List<String> all = sentences.distinct().toList();
        String more = all.size() > MAX_NAMED ? " More follows have this problem." : "";
        findings.when(
                !all.isEmpty(),
                Finding.warning(code, all.stream().limit(MAX_NAMED).collect(Collectors.joining(" ")) + more, remedy));
    }

    static long behindMillis(FollowJson follow, long nowMillis) {
        return follow.behindSinceMillis() == 0 ? 0 : Math.max(0, nowMillis - follow.behindSinceMillis());
    }

    private static String failure(FollowJson follow) {
        return (follow.suspended() == null ? "The wanted version of " : "No version of ")
                + follow.name()
                + (follow.suspended() == null ? " does not run. " : " meets its terms. ")
                + asSentence(String.valueOf(follow.problem()));
    }

    /** The problem of a folder is worded as the error of a command. */
    private static String asSentence(String text) {
        return text.isEmpty() || text.endsWith(".")
                ? text
                : Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    private String staleness(FollowJson follow) {
        String age = follow.confirmedAtMillis() == 0
                ? " has never been read."
                : " was last confirmed "
                        + Durations.formatRounded(Math.max(0, wallClock.getAsLong() - follow.confirmedAtMillis()))
                        + " ago.";
        return "The label " + follow.name() + age
                + (follow.lookupProblem() == null ? "" : " " + follow.lookupProblem());
    }
}
