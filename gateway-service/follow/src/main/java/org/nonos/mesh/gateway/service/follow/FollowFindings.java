package org.nonos.mesh.gateway.service.follow;

import java.util.List;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.follow.FollowStatus;
import org.nonos.mesh.gateway.follow.FollowTable;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.text.Durations;

/** Says which follows are behind and why. A finding names a follow, and never its link. */
record FollowFindings(FollowTable follows) implements FindingSource {

    @Override
    public void refresh(Findings findings) {
        List<FollowStatus> all = follows.statuses();
        String failed = all.stream()
                .flatMap(it -> it
                        .problem()
                        .map(problem -> "The wanted version of " + it.name() + " does not run. " + problem.sentence())
                        .stream())
                .collect(Collectors.joining(" "));
        findings.when(
                !failed.isEmpty(),
                Finding.warning(
                        "GATEWAY-FOLLOW-FAILED",
                        failed,
                        "Run mesh capsule ps to see which version is running instead. Publish a repaired"
                                + " version, or point the label at an earlier version with mesh zone set."));
        String stale = all.stream()
                .filter(FollowStatus::stale)
                .map(FollowFindings::staleness)
                .collect(Collectors.joining(" "));
        findings.when(
                !stale.isEmpty(),
                Finding.warning(
                        "GATEWAY-FOLLOW-STALE",
                        stale,
                        "The node keeps its current version. Check its network connection, and check that the"
                                + " publisher's node is running and renews the zone."));
    }

    private static String staleness(FollowStatus status) {
        String age = status.state().seen().confirmedAtMillis() == 0
                ? " has never been read."
                : " was last confirmed " + Durations.formatRounded(status.ageMillis()) + " ago.";
        return "The label " + status.name() + age
                + status.lookupProblem().map(" "::concat).orElse("");
    }
}
